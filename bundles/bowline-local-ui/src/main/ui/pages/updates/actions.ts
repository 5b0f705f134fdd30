import type { Reason } from '../../api';
import { call, post, remove } from '../../http';
import { refresh } from '../../live';
import { mayDeploy, type State } from '../../store';
import type { UpdatePlan } from '../../updates';

const ROOT = '/updates';
const DRY = '?dryRun=true';

/**
 * What is ordered: a release, by its digest, with the hosts that go first and the number that may
 * fail; the way back from a rollout, by its id; or the removal of a plug-in, by its name.
 */
export type Asked =
  | { release: string; first?: string[]; maxFailures?: number }
  | { back: string }
  | { remove: string };

function ask<T>(asked: Asked, how: string, more?: Record<string, string>) {
  if ('back' in asked) return call<T>('POST', `${ROOT}/${asked.back}/rollback${how}`, {}, more);
  if ('release' in asked) return call<T>('POST', `${ROOT}${how}`, asked, more);
  return call<T>('DELETE', `${ROOT}/plugins/${asked.remove}${how}`, undefined, more);
}

export const plan = (asked: Asked, more: Record<string, string>) =>
  ask<UpdatePlan>(asked, DRY, more);
export const order = (asked: Asked) => then(ask(asked, ''));
export const pause = (rollout: string) => then(post(`${ROOT}/${rollout}/pause`));
export const resume = (rollout: string) => then(post(`${ROOT}/${rollout}/resume`));
export const freeze = (reason: string) => then(post(`${ROOT}/freeze`, { reason }));
export const unfreeze = () => then(remove(`${ROOT}/freeze`));

/** An action is done even if the page cannot be told at once: the module may be restarting. */
async function then(action: Promise<unknown>) {
  await action;
  await refresh(['updates']).catch(() => {});
}

/** Who may bring code in; others are told so where they would. */
export function notYours(state: State): string | null {
  if (mayDeploy(state)) return null;
  return `The role ${state.session?.role ?? ''} may not bring code in. Ask a deployer or an admin.`;
}

/** Reasons that prevent a new rollout, but not the one in progress. */
const OF_NEW_ONES = ['rollout-under-way', 'updates-frozen', 'no-publisher-key', 'publisher-unknown'];

/** Why this host changes nothing of the group's now. */
export function elsewhere(state: State): Reason | null {
  const closed = state.updates?.cannotOrder ?? null;
  return closed && !OF_NEW_ONES.includes(closed.code) ? closed : null;
}

/** Why nothing can be done to the rollout on this host. */
export const closedTo = (state: State) => notYours(state) ?? elsewhere(state);

/** Why this user cannot forbid rollouts here, or allow them again. */
export const cannotFreeze = (state: State) =>
  state.session?.role === 'admin' ? elsewhere(state) : 'Only an admin may do this.';
