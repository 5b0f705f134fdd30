import type { Reason } from '../../api';
import { post, remove } from '../../http';
import { refresh } from '../../live';
import { mayDeploy, type State } from '../../store';

const ROOT = '/updates';

/**
 * A request to roll out a release (by digest), undo a rollout (by ID) or remove a plug-in (by name). A release request
 * also specifies which hosts to update first.
 */
export type RolloutRequest =
  | { release: string; first?: string[] }
  | { back: string }
  | { remove: string };

export function callFor(request: RolloutRequest): { method: 'POST' | 'DELETE'; path: string; body?: object } {
  if ('back' in request) return { method: 'POST', path: `${ROOT}/${request.back}/rollback` };
  if ('release' in request) return { method: 'POST', path: ROOT, body: request };
  return { method: 'DELETE', path: `${ROOT}/plugins/${request.remove}` };
}

export const pause = (rollout: string) => then(post(`${ROOT}/${rollout}/pause`));
export const resume = (rollout: string) => then(post(`${ROOT}/${rollout}/resume`));
export const freeze = (reason: string) => then(post(`${ROOT}/freeze`, { reason }));
export const unfreeze = () => then(remove(`${ROOT}/freeze`));

/** Refreshes the page. A failure is ignored, because the module may be restarting. */
export const after = () => refresh(['updates']).catch(() => {});

async function then(action: Promise<unknown>) {
  await action;
  await after();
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
