import type { Cluster, ClusterNode, Provider } from '../../cluster';
import { refresh } from '../../live';
import { mayDeploy, needsRole, type State } from '../../store';

export const ROOT = '/cluster';
export const NODES = `${ROOT}/nodes`;

/** An order is given even if the page cannot be told at once: leadership may move with it. */
export const after = () => refresh(['cluster', 'hosts', 'leader', 'link']).catch(() => {});

/** Why this user cannot change any cluster. */
export const notYours = (state: State) => needsRole(state, 'operator');

/** Why this user cannot change which hosts are control-plane nodes, and so lead the group. */
export const notYoursToLead = (state: State) => needsRole(state, 'admin');

/** The one driver that starts no programs. */
const NO_PROGRAMS = 'roles-only';

/** Why this user cannot create or change a cluster with that driver: programs are code on the hosts. */
export function notYoursToRun(state: State, provider: Pick<Provider, 'driver'>): string | null {
  if (provider.driver === NO_PROGRAMS) return notYours(state);
  return mayDeploy(state) ? null : 'It starts programs on the hosts. Ask a deployer or an admin.';
}

/** Why this user cannot remove or replace that node. */
export const notYoursToRemove = (state: State, cluster: Cluster, node: ClusterNode) =>
  node.role === 'control-plane' ? notYoursToLead(state) : notYoursToRun(state, cluster);

/** Why this user cannot delete the cluster. Only one of its control-plane nodes leads afterwards. */
export function notYoursToDelete(state: State, cluster: Cluster): string | null {
  const leaders = cluster.nodes.filter((node) => node.role === 'control-plane');
  return leaders.length > 1 ? notYoursToLead(state) : notYoursToRun(state, cluster);
}
