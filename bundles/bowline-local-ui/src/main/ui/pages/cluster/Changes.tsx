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

/** Adds linked hosts to the cluster. */
export function AddNodes({ hosts, onClose }: { hosts: Candidate[]; onClose: () => void }) {
  const [roles, setRoles] = useState<Roles>({});
  const nodes = nodeRequests(roles, hosts);
  return (
    <PlanConfirm
      title="Add nodes?"
      method="POST"
      path={NODES}
      body={{ nodes }}
      open={nodes.length === 0 ? 'Select a role for at least one host.' : null}
      after={after}
      onClose={onClose}
    >
      <p>Linked hosts that are Ready and Synced can join the cluster.</p>
      <HostRoles hosts={hosts} roles={roles} onRoles={setRoles} />
    </PlanConfirm>
  );
}

function Stolen({ checked, onChange }: { checked: boolean; onChange: (stolen: boolean) => void }) {
  return (
    <label class="option">
      <input type="checkbox" checked={checked} onChange={() => onChange(!checked)} />
      <strong>The host was stolen</strong>
    </label>
  );
}

/** Removes a node from the cluster, even if it is unreachable. */
export function RemoveNode({ node, onClose }: NodeProps) {
  const [stolen, setStolen] = useState(false);
  return (
    <PlanConfirm
      title={`Remove ${node.name} from the cluster?`}
      method="DELETE"
      path={`${NODES}/${node.host}${stolen ? '?stolen=true' : ''}`}
      danger
      after={after}
      onClose={onClose}
    >
      {!stolen && (
        <p>
          <strong>{node.name}</strong> ({node.address}) will return to Ready. It stays linked, keeps the
          site’s content, and can be added again.
        </p>
      )}
      <Stolen checked={stolen} onChange={setStolen} />
    </PlanConfirm>
  );
}

/** Replaces a node with another host in the same role. */
export function ReplaceNode({ node, onClose }: NodeProps) {
  const [by, setBy] = useState('');
  const [stolen, setStolen] = useState(false);
  return (
    <PlanConfirm
      title={`Replace ${node.name}?`}
      method="POST"
      path={`${NODES}/${node.host}/replace${stolen ? '?stolen=true' : ''}`}
      danger={stolen}
      body={{ by }}
      open={by === '' ? 'Select a replacement host.' : null}
      after={after}
      onClose={onClose}
    >
      <p>
        Another host will become a {node.role === 'worker' ? 'worker' : 'control-plane node'}.{' '}
        <strong>{node.name}</strong> will {stolen ? 'be unlinked' : 'return to Ready and stay linked'}.
      </p>
      <Successor by={by} onPick={setBy} />
      <Stolen checked={stolen} onChange={setStolen} />
    </PlanConfirm>
  );
}

/** Replaces the cluster secret and the keys that depend on it. */
export function RotateKeys({ onClose }: { onClose: () => void }) {
  return <PlanConfirm method="POST" path={`${ROOT}/rotate-keys`} danger after={after} onClose={onClose} />;
}

/** Restarts a node's programs. */
export function RestartNode({ node, onClose }: NodeProps) {
  return (
    <PlanConfirm
      title={`Restart the programs on ${node.name}?`}
      method="POST"
      path={`${NODES}/${node.host}/restart`}
      after={after}
      onClose={onClose}
    >
      <p>
        The programs on <strong>{node.name}</strong> will be unavailable briefly. The host will not reboot.
      </p>
    </PlanConfirm>
  );
}

/** Deletes the cluster and returns all of its hosts to Ready. */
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
        <strong>{cluster.name}</strong> will stop on every node. All hosts will return to Ready, stay
        linked and keep their content. This host, <strong>{here}</strong>, will be the only leader.
      </p>
    </PlanConfirm>
  );
}
