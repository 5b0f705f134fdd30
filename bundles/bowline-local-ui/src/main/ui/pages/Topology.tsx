import type { HostRow } from '../api';
import { ROLE_WORDS, type NodeRole } from '../cluster';
import type { Tone } from '../parts/Chip';
import { Icon, type IconName } from '../parts/Icon';
import { useStore } from '../store';

/** The maximum number of followers to draw. Followers that need attention take priority. */
const MAX_FOLLOWERS = 24;

/** A diagram of the group, with the leaders above the followers. */
export function Topology() {
  const { hosts } = useStore();
  if (hosts.length < 2) return null;
  const followers = hosts.filter((host) => !host.leader);
  if (followers.length > MAX_FOLLOWERS) followers.sort((a, b) => Number(isHealthy(a)) - Number(isHealthy(b)));
  return (
    <section class="card topology" aria-labelledby="topology-title">
      <h2 id="topology-title">Topology</h2>
      <ul class="leaders" aria-label="Leaders">
        {hosts
          .filter((host) => host.leader)
          .map((host) => (
            <Box key={host.id} host={host} />
          ))}
      </ul>
      {followers.length > 0 && (
        <ul class="followers" aria-label="Followers">
          {followers.slice(0, MAX_FOLLOWERS).map((host) => (
            <Box key={host.id} host={host} />
          ))}
          {followers.length > MAX_FOLLOWERS && <li>and {followers.length - MAX_FOLLOWERS} more</li>}
        </ul>
      )}
    </section>
  );
}

function Box({ host }: { host: HostRow }) {
  const [tone, icon, state] = stateOf(host);
  const role = ROLE_WORDS[host.role as NodeRole] ?? (host.leader ? 'Leader' : 'Follower');
  return (
    <li class={`is-${tone}`}>
      <Icon name={icon} />
      <span>
        <strong>{host.name}</strong>
        <small>
          {role}
          {host.self && ', this host'} · {state}
        </small>
      </span>
    </li>
  );
}

function stateOf({ health, content }: HostRow): [Tone, IconName, string] {
  if (health.state === 'unreachable') return ['bad', 'off', 'Unreachable'];
  if (health.state !== 'healthy') return ['warn', 'warn', 'Unhealthy'];
  if (content.state === 'syncing') return ['busy', 'sync', `Syncing ${content.percent} %`];
  if (content.state !== 'synced') return ['warn', 'warn', 'Not Synced'];
  return ['good', 'check', 'Healthy'];
}

const isHealthy = (host: HostRow) => stateOf(host)[0] === 'good';
