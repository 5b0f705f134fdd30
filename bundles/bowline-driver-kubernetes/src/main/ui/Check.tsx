import {
  Chip,
  Dialog,
  Loading,
  Notice,
  post,
  ProblemNotice,
  sentence,
  Table,
  useAction,
  useEffect,
  useState,
  type Tone,
} from 'bowline';
import type { CheckResult, KubernetesStatusCheck as Check } from 'rest';

export const CHECKS: Record<Check['name'], string> = {
  dns: 'DNS',
  'pod-network': 'Pod network',
  'api-service': 'API Service',
  'virtual-ip': 'Virtual IP',
  'published-ports': 'Published ports',
};

const STATES: Record<Check['state'], [Tone, string]> = {
  failed: ['bad', 'Failed'],
  unknown: ['warn', 'Unknown'],
  passed: ['good', 'Passed'],
  skipped: ['calm', 'Skipped'],
};

/** Runs the acceptance check when it is opened. */
export function CheckDialog({ onClose }: { onClose: () => void }) {
  const [result, setResult] = useState<CheckResult | null>(null);
  const [busy, failed, run] = useAction(() => post<CheckResult>('/cluster/check').then(setResult));
  useEffect(() => void run(), []);
  return (
    <Dialog wide title="Check the cluster" onClose={onClose}>
      {busy && <Loading text="Testing the network and a volume on each node" />}
      <ProblemNotice problem={failed} />
      {result?.passed && <Notice kind="info">The cluster has passed all checks.</Notice>}
      {result?.problems.map(({ detail, fix }) => (
        <Notice kind="bad">
          {sentence(detail)}
          <p class="fix">{fix}</p>
        </Notice>
      ))}
      {result && <Results nodes={result.nodes} />}
    </Dialog>
  );
}

type Nodes = CheckResult['nodes'];

function Results({ nodes }: { nodes: Nodes }) {
  return (
    <Table label="Checks" columns={['Check', 'Result']}>
      {Object.entries(CHECKS).map(([name, label]) => (
        <Row
          label={label}
          nodes={nodes}
          stateOf={(node) => node.network.find((one) => one.name === name)?.state ?? 'unknown'}
        />
      ))}
      <Row label="Volume" nodes={nodes} stateOf={(node) => node.volume} />
    </Table>
  );
}

/** Counts the nodes on which a check has passed or was skipped, and names the others. */
function Row({ label, nodes, stateOf }: { label: string; nodes: Nodes; stateOf: (node: Nodes[0]) => Check['state'] }) {
  return (
    <tr>
      <th scope="row">{label}</th>
      <td data-label="Result">
        <div style={{ display: 'flex', flexWrap: 'wrap', gap: '6px' }}>
          {Object.entries(STATES).flatMap(([state, [tone, text]]) => {
            const names = nodes.filter((node) => stateOf(node) === state).map((node) => node.hostName);
            const counted = names.length > 1 && (state === 'passed' || state === 'skipped');
            return (counted ? [`${names.length} nodes`] : names).map((where) => (
              <Chip tone={tone} text={`${text} on ${where}`} />
            ));
          })}
        </div>
      </td>
    </tr>
  );
}
