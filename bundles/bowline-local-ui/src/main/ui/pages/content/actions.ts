import { groupRole, leaderLost, leaderOf, type State } from '../../store';

/** Returns the reason the user cannot upload to this host, or null if uploading is allowed. */
export function cannotUpload(state: State): string | null {
  if (state.session?.role === 'viewer') return 'Viewers cannot upload content.';
  if (groupRole(state) === 'follower') {
    const leader = leaderOf(state);
    return `Upload on the leader${leader ? ` (${leader.addresses[0]})` : ''}.`;
  }
  const challenge = state.leader?.cannotStart && state.leader.challenge;
  if (challenge) return `${challenge.name} has taken over this group. Follow it, or take over again.`;
  return leaderLost(state) > 0 ? 'No quorum: too many control-plane nodes are unreachable.' : null;
}
