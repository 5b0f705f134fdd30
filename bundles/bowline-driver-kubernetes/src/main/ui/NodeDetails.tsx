import { Button, Chip, LogDialog, useRole, useState, useStatus, type Tone } from 'bowline';
import type { ClusterDetails, KubernetesStatus as Status, KubernetesStatusNode as Node } from 'rest';
import { CHECKS } from './Check';
import { shadeOf, useKubernetes, type Shade } from './cluster';

const CONDITIONS: Record<string, [Tone, string]> = {
  Ready: ['good', 'Ready for pods'],
  NotReady: ['bad', 'Not ready for pods'],
};

const ETCD: Record<Node['etcd'], [Tone, string]> = {
  leader: ['good', 'etcd leader'],
  follower: ['good', 'etcd follower'],
  learner: ['busy', 'etcd learner'],
  'no-quorum': ['bad', 'etcd has no quorum'],
  alarm: ['bad', 'etcd alarm'],
  damaged: ['bad', 'etcd is damaged'],
  unknown: ['calm', 'etcd unknown'],
};

const COMPONENTS: Record<Node['components'][number]['state'], Tone> = {
  waiting: 'calm',
  starting: 'busy',
  running: 'good',
  unhealthy: 'bad',
  failed: 'bad',
  unknown: 'calm',
};

const WRAP = { display: 'flex', flexWrap: 'wrap', alignItems: 'center', gap: '4px' };

/** What Kubernetes knows about a node, for its row in the table of nodes. Only a node can read that status. */
export function NodeDetails({ host }: { host: string }) {
  const { cluster, role } = useKubernetes();
  return cluster && role ? <Details key={cluster.id} cluster={cluster} host={host} /> : null;
}

function Details({ cluster, host }: { cluster: ClusterDetails; host: string }) {
  const { status, stale } = useStatus<Status>('/cluster/status');
  const node = status?.nodes.find((one) => one.host === host);
  if (!node) return null;
  const shade = shadeOf(cluster, stale);
  const chip = ([tone, text]: [Tone, string]) => <Chip tone={shade(tone)} text={text} />;
  return (
    <div style={{ display: 'grid', gap: '6px' }}>
      <div style={WRAP}>
        {chip(CONDITIONS[node.condition] ?? ['warn', 'Readiness unknown'])}
        {chip(network(node.checks))}
        {node.role !== 'worker' && chip(ETCD[node.etcd])}
        {node.cordoned && chip(['warn', 'Scheduling is disabled'])}
      </div>
      <Components node={node} shade={shade} />
    </div>
  );
}

function network(checks: Node['checks']): [Tone, string] {
  const failed = checks.filter((one) => one.state === 'failed').map((one) => CHECKS[one.name]);
  if (failed.length > 0) return ['bad', `Failed: ${failed.join(', ')}`];
  return checks.some((one) => one.state === 'unknown') ? ['calm', 'Network unknown'] : ['good', 'Network works'];
}

/** The summary names the components that have a fault, so that folding the list hides no problem. */
function Components({ node, shade }: { node: Node; shade: Shade }) {
  const reason = useRole('operator');
  const [log, showLog] = useState('');
  const faulty = node.components.filter(({ state }) => COMPONENTS[state] === 'bad');
  return (
    <div>
      <details>
        <summary class="hint" style={{ cursor: 'pointer' }}>
          Components and logs{' '}
          {faulty.map(({ name, state }) => (
            <Chip key={name} tone={shade('bad')} text={`${name}: ${state}`} />
          ))}
        </summary>
        <p class="hint">
          Kubernetes {node.version || 'of an unknown version'}
          {node.name !== node.hostName && `, as the node ${node.name}`}
        </p>
        <div style={{ ...WRAP, gap: 0 }}>
          {node.components.map(({ name, state }) => (
            <Button
              key={name}
              kind="quiet"
              label={`${name}: ${state}. Show its log on ${node.hostName}`}
              reason={reason}
              onClick={() => showLog(name)}
            >
              <Chip tone={shade(COMPONENTS[state])} text={state === 'running' ? name : `${name}: ${state}`} />
            </Button>
          ))}
          {node.components.some(({ name }) => name === 'kube-apiserver') && (
            <Button
              kind="quiet"
              label={`Audit log of Kubernetes on ${node.hostName}`}
              reason={reason}
              onClick={() => showLog('audit')}
            >
              Audit log
            </Button>
          )}
        </div>
      </details>
      {log && (
        <LogDialog
          name={`${log === 'audit' ? 'API requests' : log} on ${node.hostName}`}
          path={`/cluster/nodes/${node.host}/logs?component=${log}`}
          onClose={() => showLog('')}
        />
      )}
    </div>
  );
}
