import type { Cluster, ClusterNode, Provider } from '../../cluster';
import { refresh } from '../../live';
import { mayDeploy, needsRole, type State } from '../../store';

export const ROOT = '/cluster';
export const NODES = `${ROOT}/nodes`;

/** Refreshes the page after a request. Errors are ignored, because the request may have changed the leader. */
export const after = () => refresh(['cluster', 'hosts', 'leader', 'link']).catch(() => {});

/** Why this user cannot change any cluster. */
export const missingRole = (state: State) => needsRole(state, 'operator');

/** Why this user cannot change which hosts are control-plane nodes, and so lead the group. */
export const missingRoleToLead = (state: State) => needsRole(state, 'admin');

/** The only driver that starts no programs. */
const NO_PROGRAMS = 'roles-only';

/** Why this user cannot create or change a cluster with this driver. Running programs requires the deployer role. */
export function missingRoleToRun(state: State, provider: Pick<Provider, 'driver'>): string | null {
  if (provider.driver === NO_PROGRAMS) return missingRole(state);
  return mayDeploy(state) ? null : 'This provider runs programs on the hosts. Ask a deployer or an admin.';
}

/** Why this user cannot remove or replace that node. */
export const missingRoleToRemove = (state: State, cluster: Cluster, node: ClusterNode) =>
  node.role === 'control-plane' ? missingRoleToLead(state) : missingRoleToRun(state, cluster);

/** Why this user cannot delete the cluster. Deleting it leaves only one of its control-plane nodes as the leader. */
export function missingRoleToDelete(state: State, cluster: Cluster): string | null {
  const leaders = cluster.nodes.filter((node) => node.role === 'control-plane');
  return leaders.length > 1 ? missingRoleToLead(state) : missingRoleToRun(state, cluster);
}
