import { sentence } from '../../format';
import { Chip, Why } from '../../parts/Chip';
import { useStore } from '../../store';
import { AGENT, desiredFeatures, hasFailed, type HostState, type Updates } from '../../updates';
import { fixOf } from './Lanes';
import { shortFeature } from './Parts';

const BUILT_IN = 'built-in';

/** A table that shows which version of each feature each host is running. */
export function Versions({ updates }: { updates: Updates }) {
  const { hosts } = useStore();
  const features = beyond(updates);
  const mine = hosts.find((host) => host.self)?.id;
  return (
    <div class="scroll" tabIndex={0} role="group" aria-label="Versions">
      <table class="stacked" aria-label="Versions">
        <thead>
          <tr>
            <th scope="col">Host</th>
            <th scope="col">State</th>
            <th scope="col">
              Agent
              {updates.wanted[AGENT] && <small>desired {updates.wanted[AGENT]}</small>}
            </th>
            {features.map((feature) => (
              <th scope="col" title={feature}>
                {shortFeature(feature)}
                <small>desired {updates.wanted[feature] ?? BUILT_IN}</small>
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {updates.hosts.map((host) => (
            <tr key={host.host} class={host.host === mine ? 'mine' : undefined}>
              <th scope="row">
                {host.name} {host.host === mine && <span class="tag">this host</span>}
              </th>
              <td>
                <UpToDate host={host} updates={updates} />
              </td>
              <td class="number" data-label="Agent">
                {host.product || 'unknown'}
              </td>
              {features.map((feature) => (
                <td class="number" data-label={shortFeature(feature)}>
                  <Version host={host} feature={feature} desired={updates.wanted[feature]} />
                </td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
    </div>
  );
}

/** Returns the features for which any host's actual or desired version differs from the built-in version. */
function beyond(updates: Updates): string[] {
  const found = new Set(desiredFeatures(updates));
  updates.hosts.forEach((host) => Object.keys(host.beyond).forEach((feature) => found.add(feature)));
  return Array.from(found).sort();
}

function UpToDate({ host, updates }: { host: HostState; updates: Updates }) {
  if (host.upToDate) return <Chip tone="good" icon="check" text="Up to date" />;
  if (host.upToDate === null) {
    return (
      <span class="cell">
        <Chip tone="calm" icon="clock" text="Unknown" />
        <Why
          cell={{
            reason: host.reason ? sentence(host.reason) : 'The host has not reported its versions yet.',
            fix: 'Check that the host is running and that the network is up.',
          }}
        />
      </span>
    );
  }
  return (
    <span class="cell">
      <Chip tone="warn" icon="warn" text="Out of date" />
      <Why
        cell={{
          reason: host.reason ? sentence(host.reason) : 'The host is not running the desired versions.',
          fix: whatToDo(host, updates),
        }}
      />
    </span>
  );
}

/** Returns the suggested fix. A host does not retry a failed update until something changes. */
function whatToDo({ host }: HostState, { rollout }: Updates): string {
  const lane = rollout?.lanes.find((one) => one.host === host);
  return rollout && lane && hasFailed(lane)
    ? fixOf(lane, rollout)
    : 'The host will update automatically. If it does not, check its status in the rollout.';
}

interface VersionProps {
  host: HostState;
  feature: string;
  desired: string | undefined;
}

/** A host that has already been updated in a rollout is ahead of the group's desired version. This is normal. */
function Version({ host, feature, desired }: VersionProps) {
  const has = host.beyond[feature];
  if (has === desired) return <>{has ?? BUILT_IN}</>;
  if (host.upToDate) return <Chip tone="busy" icon="updates" text={has ?? BUILT_IN} />;
  return <Chip tone="warn" icon="warn" text={has ?? BUILT_IN} />;
}
