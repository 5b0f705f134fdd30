import type { Provider } from '../../cluster';
import { refresh } from '../../live';
import { mayDeploy, type State } from '../../store';

export const ROOT = '/cluster';
export const NODES = `${ROOT}/nodes`;

/** An order is given even if the page cannot be told at once: leadership may move with it. */
export const after = () => refresh(['cluster', 'hosts', 'leader', 'link']).catch(() => {});

/** Who may give orders; others are told so where they would. */
export function notYours(state: State): string | null {
  const role = state.session?.role ?? '';
  return role === 'viewer' ? 'The role viewer changes nothing. Ask an operator or an admin.' : null;
}

/** The one driver that starts no programs. */
const NO_PROGRAMS = 'roles-only';

/** Why this user cannot create or upgrade a cluster that runs it: programs are code on the hosts. */
export function notYoursToRun(state: State, provider: Pick<Provider, 'driver'>): string | null {
  const may = provider.driver === NO_PROGRAMS || mayDeploy(state);
  return may ? null : 'It starts programs on the hosts. Ask a deployer or an admin.';
}
