import { useState } from 'preact/hooks';
import { STATE_WORDS, type Cluster, type ClusterNode } from '../../cluster';
import { since } from '../../format';
import { Bar, Chip } from '../../parts/Chip';
import { Table } from '../../parts/Table';
import { nameOf, useStore } from '../../store';
import { RemoveNode, ReplaceNode, RestartNode } from './Changes';
import { NodeCredentials, NodeLogs } from './NodeDialogs';
import { NodeRow, type Ask } from './NodeRow';

const COLUMNS = ['Node', 'Role', 'State', 'Publishes'];

/** The nodes in the order in which they join, each as it is now. */
export function Nodes({ cluster }: { cluster: Cluster }) {
  const state = useStore();
  const [asked, ask] = useState<{ node: ClusterNode; what: Ask } | null>(null);
  const stopped = cluster.state === 'upgrade-stopped';
  const changing = cluster.state !== 'running' && !stopped;
  const running = cluster.nodes.filter((node) => node.state === 'running').length;
  const done = cluster.nodes.filter((node) => node.state === 'running' && !node.outdated).length;
  const close = () => ask(null);
  return (
    <section class="card flush cluster" aria-labelledby="cluster-title">
      <header>
        <h2 id="cluster-title">
          {cluster.name}{' '}
          <Chip
            tone={stopped ? 'bad' : changing ? 'busy' : 'good'}
            icon={stopped ? 'alert' : changing ? 'sync' : 'check'}
            text={STATE_WORDS[cluster.state]}
          />
        </h2>
        <p class="hint">
          Created {since(cluster.since)}
          {cluster.state !== 'deleting' && ` on ${nameOf(state, cluster.by)}`} · {running} of{' '}
          {cluster.nodes.length} nodes run
        </p>
        {changing && (
          <Bar
            percent={Math.round((100 * done) / Math.max(1, cluster.nodes.length))}
            label="Nodes that run"
          />
        )}
      </header>
      <Table label="Nodes" columns={COLUMNS} actions>
        {cluster.nodes.map((node) => (
          <NodeRow key={node.host} node={node} ask={(what) => ask({ node, what })} />
        ))}
      </Table>
      {asked?.what === 'remove' && <RemoveNode node={asked.node} onClose={close} />}
      {asked?.what === 'replace' && <ReplaceNode node={asked.node} onClose={close} />}
      {asked?.what === 'restart' && <RestartNode node={asked.node} onClose={close} />}
      {asked?.what === 'logs' && <NodeLogs node={asked.node} onClose={close} />}
      {asked?.what === 'credentials' && <NodeCredentials node={asked.node} onClose={close} />}
    </section>
  );
}
