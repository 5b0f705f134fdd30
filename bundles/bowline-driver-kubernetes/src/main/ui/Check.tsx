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
  passed: ['good', 'Passed'],
  failed: ['bad', 'Failed'],
  skipped: ['calm', 'Skipped'],
  unknown: ['warn', 'Unknown'],
};

/** Runs the acceptance check when it is opened. */
export function CheckDialog({ onClose }: { onClose: () => void }) {
  const [result, setResult] = useState<CheckResult | null>(null);
  const [busy, failed, run] = useAction(() => post<CheckResult>('/kubernetes/check').then(setResult));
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
      {result && (
        <Table label="Checks" columns={['Host', ...Object.values(CHECKS), 'Volume']}>
          {result.nodes.map((node) => (
            <tr>
              <th scope="row">{node.hostName}</th>
              {node.network.map(({ name, state }) => (
                <Cell label={CHECKS[name]} state={state} />
              ))}
              <Cell label="Volume" state={node.volume} />
            </tr>
          ))}
        </Table>
      )}
    </Dialog>
  );
}

function Cell({ label, state }: { label: string; state: Check['state'] }) {
  const [tone, text] = STATES[state];
  return (
    <td data-label={label}>
      <Chip tone={tone} text={text} />
    </td>
  );
}
