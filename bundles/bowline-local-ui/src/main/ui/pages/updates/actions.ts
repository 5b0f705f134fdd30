import type { Reason } from '../../api';
import { call, post, remove } from '../../http';
import { refresh } from '../../live';
import { mayDeploy, type State } from '../../store';
import type { UpdatePlan } from '../../updates';

const ROOT = '/updates';
const DRY = '?dryRun=true';

/**
 * A request to roll out a release (by digest), undo a rollout (by ID) or remove a plug-in (by name). A release request
 * also specifies which hosts to update first and how many hosts are allowed to fail.
 */
export type RolloutRequest =
  | { release: string; first?: string[]; maxFailures?: number }
  | { back: string }
  | { remove: string };

function send<T>(request: RolloutRequest, query: string, more?: Record<string, string>) {
  if ('back' in request) return call<T>('POST', `${ROOT}/${request.back}/rollback${query}`, {}, more);
  if ('release' in request) return call<T>('POST', `${ROOT}${query}`, request, more);
  return call<T>('DELETE', `${ROOT}/plugins/${request.remove}${query}`, undefined, more);
}

export const plan = (request: RolloutRequest, more: Record<string, string>) =>
  send<UpdatePlan>(request, DRY, more);
export const start = (request: RolloutRequest) => then(send(request, ''));
export const pause = (rollout: string) => then(post(`${ROOT}/${rollout}/pause`));
export const resume = (rollout: string) => then(post(`${ROOT}/${rollout}/resume`));
export const freeze = (reason: string) => then(post(`${ROOT}/freeze`, { reason }));
export const unfreeze = () => then(remove(`${ROOT}/freeze`));

/** Runs an action, then refreshes the page. A failed refresh is ignored, because the module may be restarting. */
async function then(action: Promise<unknown>) {
  await action;
  await refresh(['updates']).catch(() => {});
}

/** Returns the reason the user cannot deploy releases, or null if it is allowed. */
export function missingRole(state: State): string | null {
  if (mayDeploy(state)) return null;
  return `The ${state.session?.role ?? ''} role cannot deploy releases. Ask a deployer or an admin.`;
}

/** The refusal codes that block new rollouts but do not affect a rollout in progress. */
const BLOCK_NEW_ROLLOUTS = ['rollout-under-way', 'updates-frozen', 'no-publisher-key', 'publisher-unknown'];

/** Returns the reason no update actions are possible on this host, or null if they are possible. */
export function cannotChangeHere(state: State): Reason | null {
  const blocked = state.updates?.cannotOrder ?? null;
  return blocked && !BLOCK_NEW_ROLLOUTS.includes(blocked.code) ? blocked : null;
}

/** Returns the reason the rollout cannot be controlled from this host, or null if there is none. */
export const cannotControl = (state: State) => missingRole(state) ?? cannotChangeHere(state);

/** Returns the reason the user cannot freeze or unfreeze updates on this host, or null if it is allowed. */
export const cannotFreeze = (state: State) =>
  state.session?.role === 'admin' ? cannotChangeHere(state) : 'Only admins can freeze or unfreeze updates.';
