import { useState } from 'preact/hooks';
import { degradedWord, onlyStarting, STATE_WORDS, type Cluster, type ClusterNode } from '../../cluster';
import { since } from '../../format';
import { Bar, Chip } from '../../parts/Chip';
import { Table } from '../../parts/Table';
import { nameOf, useStore } from '../../store';
import { RemoveNode, ReplaceNode, RestartNode } from './Changes';
import { NodeCredentials, NodeLogs } from './NodeDialogs';
import { NodeRow, type NodeAction } from './NodeRow';

const COLUMNS = ['Node', 'Role', 'State', 'Details'];

/** The node table, in the order in which the nodes join. */
export function Nodes({ cluster }: { cluster: Cluster }) {
  const state = useStore();
  const [selected, select] = useState<{ node: ClusterNode; action: NodeAction } | null>(null);
  const stopped = cluster.state === 'upgrade-stopped';
  const starting = onlyStarting(cluster);
  const bad = stopped || (Boolean(cluster.degraded) && !starting);
  const changing = cluster.state !== 'running' && !stopped;
  const running = cluster.nodes.filter((node) => node.state === 'running').length;
  const rotating = cluster.nodes.filter((node) => node.state === 'rotating').length;
  const done = cluster.nodes.filter((node) => node.state === 'running' && !node.outdated).length;
  const close = () => select(null);
  return (
    <section class="card flush cluster" aria-labelledby="cluster-title">
      <header>
        <h2 id="cluster-title">
          {cluster.name}{' '}
          <Chip
            tone={bad ? 'bad' : changing || starting ? 'busy' : 'good'}
            icon={bad ? 'alert' : changing || starting ? 'sync' : 'check'}
            text={cluster.degraded ? degradedWord(cluster) : STATE_WORDS[cluster.state]}
          />
        </h2>
        {cluster.degraded && <p>{cluster.degraded}.</p>}
        {cluster.pending.map((work) => (
          <p key={work}>{work}.</p>
        ))}
        <p class="hint">
          Created {since(cluster.since)}
          {cluster.state !== 'deleting' && ` on ${nameOf(state, cluster.by)}`} · {rotating || running} of{' '}
          {cluster.nodes.length} nodes {rotating ? 'rotating keys' : 'running'}
        </p>
        {changing && rotating === 0 && (
          <Bar
            percent={Math.round((100 * done) / Math.max(1, cluster.nodes.length))}
            label="Running nodes"
          />
        )}
      </header>
      <Table label="Nodes" columns={COLUMNS} actions>
        {cluster.nodes.map((node) => (
          <NodeRow key={node.host} node={node} onAction={(action) => select({ node, action })} />
        ))}
      </Table>
      {selected?.action === 'remove' && <RemoveNode node={selected.node} onClose={close} />}
      {selected?.action === 'replace' && <ReplaceNode node={selected.node} onClose={close} />}
      {selected?.action === 'restart' && <RestartNode node={selected.node} onClose={close} />}
      {selected?.action === 'logs' && <NodeLogs node={selected.node} onClose={close} />}
      {selected?.action === 'credentials' && <NodeCredentials node={selected.node} onClose={close} />}
    </section>
  );
}
