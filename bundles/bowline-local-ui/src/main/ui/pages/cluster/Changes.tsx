import { useState } from 'preact/hooks';
import type { Candidate, Cluster, ClusterNode } from '../../cluster';
import { PlanConfirm } from '../../parts/PlanConfirm';
import { self, useStore } from '../../store';
import { after, NODES, ROOT } from './actions';
import { HostRoles, nodeRequests, type Roles } from './HostRoles';
import { Successor } from './Successor';

interface NodeProps {
  node: ClusterNode;
  onClose: () => void;
}

/** More linked hosts take part. */
export function AddNodes({ hosts, onClose }: { hosts: Candidate[]; onClose: () => void }) {
  const [roles, setRoles] = useState<Roles>({});
  const nodes = nodeRequests(roles, hosts);
  return (
    <PlanConfirm
      title="Add nodes?"
      method="POST"
      path={NODES}
      body={{ nodes }}
      open={nodes.length === 0 ? 'Give a host a role first.' : null}
      after={after}
      onClose={onClose}
    >
      <p>Linked hosts that are Ready and Synced can join the cluster.</p>
      <HostRoles hosts={hosts} roles={roles} onRoles={setRoles} />
    </PlanConfirm>
  );
}

/** A node goes, also one that will not return. */
export function RemoveNode({ node, onClose }: NodeProps) {
  return (
    <PlanConfirm
      title={`Remove ${node.name} from the cluster?`}
      method="DELETE"
      path={`${NODES}/${node.host}`}
      danger
      after={after}
      onClose={onClose}
    >
      <p>
        <strong>{node.name}</strong> ({node.address}) goes back to Ready. It stays linked, keeps the
        group’s content, and can be added again.
      </p>
    </PlanConfirm>
  );
}

/** Another host takes the role of one that goes. */
export function ReplaceNode({ node, onClose }: NodeProps) {
  const [by, setBy] = useState('');
  return (
    <PlanConfirm
      title={`Replace ${node.name}?`}
      method="POST"
      path={`${NODES}/${node.host}/replace`}
      body={{ by }}
      open={by === '' ? 'Choose the host that takes its role first.' : null}
      after={after}
      onClose={onClose}
    >
      <p>
        Another host becomes a {node.role === 'worker' ? 'worker' : 'control-plane node'};{' '}
        <strong>{node.name}</strong> goes back to Ready and stays linked.
      </p>
      <Successor by={by} onPick={setBy} />
    </PlanConfirm>
  );
}

/** A node ends what it runs and starts it again. */
export function RestartNode({ node, onClose }: NodeProps) {
  return (
    <PlanConfirm
      title={`Restart what ${node.name} runs?`}
      method="POST"
      path={`${NODES}/${node.host}/restart`}
      after={after}
      onClose={onClose}
    >
      <p>
        What <strong>{node.name}</strong> runs is away for a moment. The host does not reboot.
      </p>
    </PlanConfirm>
  );
}

/** All hosts go back to Ready. */
export function DeleteCluster({ cluster, onClose }: { cluster: Cluster; onClose: () => void }) {
  const here = self(useStore())?.name ?? 'this host';
  return (
    <PlanConfirm
      title={`Delete the cluster ${cluster.name}?`}
      method="DELETE"
      path={ROOT}
      danger
      after={after}
      onClose={onClose}
    >
      <p>
        What runs in <strong>{cluster.name}</strong> ends on every node. All hosts stay linked and
        go back to Ready; content stays; only this host, <strong>{here}</strong>, leads afterwards.
      </p>
    </PlanConfirm>
  );
}
