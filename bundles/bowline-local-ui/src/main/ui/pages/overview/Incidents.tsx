import type { SiteStatusIncident as Incident } from 'rest';
import { isKubernetes } from '../../cluster';
import { at, sentence, withLocalTimes } from '../../format';
import { Icon } from '../../parts/Icon';
import { Link } from '../../parts/Link';
import { groupRole, leaderLost, leaderOf, majorityLost, useStore, type State } from '../../store';
import { Banner } from './Banner';

const LOST_HOSTS = 'lost-hosts';
const HOSTS = { detail: '', effects: [], page: '/hosts', action: 'Show the hosts', outage: true };

/**
 * Adds the trouble with this host's leader to the site's incidents. The page knows about it first, and even if the agent
 * cannot report a status. A lost leader is a lost host, so the two become one incident.
 */
export function incidentsOf(state: State, reported: Incident[]): Incident[] {
  const challenge = state.leader?.challenge;
  if (challenge) {
    const fix = state.leader?.cannotStart
      ? 'This host refuses changes until it follows the new leader or takes over.'
      : 'This host is still a leader. Follow the other leader, unlink it, or take over.';
    return [{ ...HOSTS, subject: 'leader', title: `${challenge.name} has taken over this group`, fix }, ...reported];
  }
  if (leaderLost(state) === 0) return reported;
  const effects = reported.find((one) => one.subject === LOST_HOSTS)?.effects ?? [];
  return [{ ...lostLeader(state), effects }, ...reported.filter((one) => one.subject !== LOST_HOSTS)];
}

function lostLeader(state: State): Incident {
  const lost = { ...HOSTS, subject: LOST_HOSTS };
  if (state.link?.follower !== false) {
    const fix = 'Changes are refused until the leader returns or another host takes over.';
    return { ...lost, title: `${leaderOf(state)?.name ?? 'The leader'} is unreachable`, fix };
  }
  const noQuorum = { ...lost, title: 'This host has lost quorum', detail: majorityLost(state) };
  if (!isKubernetes(state.cluster?.cluster)) {
    return { ...noQuorum, fix: 'Changes are refused until quorum is restored or this host takes over.' };
  }
  const fix = 'Bring the hosts back. If they are lost for good, recover the cluster from this host.';
  return { ...noQuorum, fix, page: '/cluster', action: 'Go to Recover' };
}

/** Returns the leader on which a follower's user can repair something, or null if this host is the place for that. */
function repairingLeader(state: State) {
  const hasLeader = leaderLost(state) === 0 && !state.leader?.challenge;
  return groupRole(state) === 'follower' && hasLeader ? leaderOf(state) : null;
}

/** One cause, its effects, and one button. */
export function IncidentBanner({ incident }: { incident: Incident }) {
  const { subject, title, detail, effects, fix, page, action, outage } = incident;
  const state = useStore();
  const leader = repairingLeader(state);
  const button = leader ? (
    <a class="button primary" href={at(leader.addresses[0], leader.uiPort) + page.slice(1)}>
      {action} on {leader.name} <Icon name="arrow" />
    </a>
  ) : (
    <Link class="button primary" href={page}>
      {action} <Icon name="arrow" />
    </Link>
  );
  return (
    <Banner
      label={`Incident: ${subject}`}
      tone={outage ? 'alarm' : 'caution'}
      icon={outage ? 'alert' : 'warn'}
      title={withLocalTimes(title)}
      action={button}
    >
      {effects.length > 0 && (
        <ul class="effects">
          {effects.map((effect) => (
            <li>{sentence(effect)}</li>
          ))}
        </ul>
      )}
      <p>{withLocalTimes(`${sentence(detail)} ${fix}`.trim())}</p>
    </Banner>
  );
}
