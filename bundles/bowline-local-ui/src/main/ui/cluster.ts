import type { ClusterNode, ClusterRunning } from 'rest';

export type {
  ClusterCandidate as Candidate,
  ClusterChoice as Provider,
  ClusterNode,
  ClusterRunning as Cluster,
  ClusterView as Clusters,
} from 'rest';

export type NodeRole = ClusterNode['role'];
export type NodeState = ClusterNode['state'];
export type ClusterState = ClusterRunning['state'];

/** A host that is to take part. */
export interface NodeRequest {
  host: string;
  role: NodeRole;
}

export interface ClusterRequest {
  name: string;
  driver: string;
  content: string | null;
  nodes: NodeRequest[];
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
  deleting: 'Deleting',
};

/** Whether it acts as leader of the group: a control-plane node that stays one. */
export const leads = (node: ClusterNode) =>
  node.role === 'control-plane' && node.state !== 'leaving';
