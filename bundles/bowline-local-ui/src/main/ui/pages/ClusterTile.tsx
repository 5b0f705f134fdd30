import { degradedWord, leads, STATE_WORDS } from '../cluster';
import { many } from '../format';
import { Chip, type Tone } from '../parts/Chip';
import type { IconName } from '../parts/Icon';
import type { State } from '../store';
import { Tile } from './Tile';

/** The cluster's status on the Overview page. */
export function ClusterTile({ state }: { state: State }) {
  const cluster = state.cluster?.cluster;
  if (!cluster) {
    return (
      <Tile title="Cluster">
        <p class="figure">{state.cluster ? 'None' : 'Unavailable'}</p>
        <p class="hint">
          {state.cluster ? 'no cluster has been created' : 'the cluster module is not running'}
        </p>
      </Tile>
    );
  }
  const leading = cluster.nodes.filter(leads).length;
  const failing = cluster.nodes.filter((node) => node.state === 'failed' || node.state === 'away');
  const [tone, icon, text]: [Tone, IconName, string] = cluster.degraded
    ? ['bad', 'alert', degradedWord(cluster)]
    : failing.length > 0
      ? ['bad', 'alert', `${failing.length} not running`]
      : cluster.state !== 'running'
        ? ['busy', 'sync', STATE_WORDS[cluster.state]]
        : ['good', 'check', 'All nodes running'];
  return (
    <Tile title="Cluster">
      <p class="figure">{many(cluster.nodes.length, 'node')}</p>
      <p class="hint">
        {cluster.name}, {many(leading, 'control-plane node')}
      </p>
      <Chip tone={tone} icon={icon} text={text} />
      {cluster.degraded && <p class="hint">{cluster.degraded}</p>}
    </Tile>
  );
}
