import type { ClusterNode, ClusterDetails } from 'rest';

export type {
  ClusterCandidate as Candidate,
  ClusterProviderOption as Provider,
  ClusterNode,
  ClusterParameter,
  ClusterDetails as Cluster,
  ClusterView as Clusters,
} from 'rest';

export type NodeRole = ClusterNode['role'];
export type NodeState = ClusterNode['state'];
export type ClusterState = ClusterDetails['state'];

/** A host to add to the cluster, and its role. */
export interface NodeRequest {
  host: string;
  role: NodeRole;
}

export interface ClusterRequest {
  name: string;
  driver: string;
  content: string | null;
  nodes: NodeRequest[];
  parameters: Record<string, string>;
}

export const ROLE_WORDS: Record<NodeRole, string> = {
  'control-plane': 'Control plane',
  worker: 'Worker',
};

export const STATE_WORDS: Record<ClusterState, string> = {
  forming: 'Forming',
  running: 'Running',
  scaling: 'Scaling',
  upgrading: 'Upgrading',
  'upgrade-stopped': 'Upgrade stopped',
  rotating: 'Rotating keys',
  deleting: 'Deleting',
};

/** Whether the node acts as a leader: it is a control-plane node and is not being removed. */
export const leads = (node: ClusterNode) =>
  node.role === 'control-plane' && node.state !== 'leaving';

/** Names the state of a cluster that has a problem. */
export function degradedWord(cluster: ClusterDetails): string {
  if (cluster.health?.state === 'down') return 'Down';
  return onlyStarting(cluster) ? 'Starting' : 'Degraded';
}

/** Whether the cluster's problem is about a node that is starting, and all other nodes are running. */
export const onlyStarting = ({ health, nodes, degraded }: ClusterDetails) =>
  health?.state === 'degraded' &&
  nodes.some(({ state, name, reason }) => state === 'starting' && reason && degraded?.includes(name)) &&
  nodes.every(({ state }) => state === 'starting' || state === 'running');

/** Returns whether a cluster or a provider runs Kubernetes. */
export const isKubernetes = (one: { driver: string } | null | undefined) => one?.driver === 'kubernetes';
