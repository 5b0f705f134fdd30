import type { Cluster, ClusterNode, Provider } from '../../cluster';
import { refresh } from '../../live';
import { mayDeploy, needsRole, type State } from '../../store';

export const ROOT = '/cluster';
export const NODES = `${ROOT}/nodes`;

/** Refreshes the page after a request. Errors are ignored, because the request may have changed the leader. */
export const after = () => refresh(['cluster', 'hosts', 'leader', 'link']).catch(() => {});

/** Returns the reason the user cannot make any cluster changes, or null if changes are allowed. */
export const missingRole = (state: State) => needsRole(state, 'operator');

/**
 * Returns the reason the user cannot add or remove control-plane nodes (the group's leaders), or null if it is allowed.
 */
export const missingRoleToLead = (state: State) => needsRole(state, 'admin');

/** The only driver that starts no programs. */
const NO_PROGRAMS = 'roles-only';

/**
 * Returns the reason the user cannot create or change a cluster that uses this driver, or null if it is allowed.
 * Running programs requires the deployer role.
 */
export function missingRoleToRun(state: State, provider: Pick<Provider, 'driver'>): string | null {
  if (provider.driver === NO_PROGRAMS) return missingRole(state);
  return mayDeploy(state) ? null : 'This provider runs programs on the hosts. Ask a deployer or an admin.';
}

/** Returns the reason the user cannot remove or replace the given node, or null if it is allowed. */
export const missingRoleToRemove = (state: State, cluster: Cluster, node: ClusterNode) =>
  node.role === 'control-plane' ? missingRoleToLead(state) : missingRoleToRun(state, cluster);

/**
 * Returns the reason the user cannot delete the cluster, or null if it is allowed. After the cluster is deleted, only
 * one of the control-plane nodes remains a leader.
 */
export function missingRoleToDelete(state: State, cluster: Cluster): string | null {
  const leaders = cluster.nodes.filter((node) => node.role === 'control-plane');
  return leaders.length > 1 ? missingRoleToLead(state) : missingRoleToRun(state, cluster);
}
