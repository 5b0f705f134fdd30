import { groupRole, leaderLost, leaderOf, type State } from '../../store';

/** Why this host accepts no upload from the user; null if it does. */
export function cannotUpload(state: State): string | null {
  if (state.session?.role === 'viewer') return 'A viewer may not upload.';
  if (groupRole(state) === 'follower') {
    const leader = leaderOf(state);
    return `Use the leader ${leader ? leader.addresses[0] : 'of this group'}.`;
  }
  const challenge = state.leader?.cannotStart && state.leader.challenge;
  if (challenge) return `${challenge.name} has taken over this group. Follow it, or take over.`;
  return leaderLost(state) > 0 ? 'Most control-plane nodes do not answer.' : null;
}
