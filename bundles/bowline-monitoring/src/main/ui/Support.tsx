import {
  Button,
  Card,
  Dialog,
  Icon,
  LogDialog,
  Notice,
  Pick,
  ProblemNotice,
  sentence,
  url,
  useAgent,
  useGet,
  useRole,
  useState,
} from 'bowline';
import type { SupportPlan } from 'rest';

const ALL = 'all';

/** Shows the log of any host, and downloads a support bundle for one host or all hosts. */
export function Support() {
  const { host: here, hosts } = useAgent();
  const notOperator = useRole('operator');
  const notAdmin = useRole('admin');
  const [picked, pick] = useState<string | null>(null);
  const [open, show] = useState<'logs' | 'bundle' | null>(null);
  const id = picked ?? here?.id ?? '';
  const host = hosts.find((row) => row.id === id);
  const options = hosts.map((row): [string, string] => [row.id, row.name]);
  const follower =
    host?.self || here?.leader ? null : 'A follower can read only its own logs. Use the leader.';
  const close = () => show(null);
  return (
    <Card title="Logs and support bundle">
      <div class="filters last">
        <Pick
          label="Read from"
          value={id}
          options={options.length > 1 ? [...options, [ALL, 'All hosts']] : options}
          onPick={pick}
        />
        <Button
          icon="list"
          reason={notOperator ?? follower ?? (host ? null : 'Select a single host.')}
          onClick={() => show('logs')}
        >
          Logs
        </Button>
        <Button icon="download" reason={notAdmin ?? follower} onClick={() => show('bundle')}>
          Support bundle
        </Button>
      </div>
      {open === 'logs' && host && <LogDialog name={host.name} path={`/logs/${id}`} onClose={close} />}
      {open === 'bundle' && <SupportBundleDialog host={id} onClose={close} />}
    </Card>
  );
}

/** Lists the contents of the support bundle before it is downloaded. */
function SupportBundleDialog({ host, onClose }: { host: string; onClose: () => void }) {
  const [plan, failed] = useGet<SupportPlan>(`/support-bundle/plan?host=${host}`);
  return (
    <Dialog
      wide
      title="Support bundle"
      onClose={onClose}
      actions={
        <>
          <Button onClick={onClose}>Close</Button>
          {plan && (
            <a class="button primary" href={url(`/support-bundle?host=${host}`)} download>
              <Icon name="download" />
              Download
            </a>
          )}
        </>
      }
    >
      <ProblemNotice problem={failed} />
      {plan && plan.missing.length > 0 && (
        <Notice kind="warn">
          <strong>Some hosts are not included</strong>
          <p>{plan.missing.map(sentence).join(' ')}</p>
        </Notice>
      )}
      {plan && plan.hosts.length > 0 && (
        <>
          <p>
            The zip archive contains these files from <strong>{plan.hosts.join(', ')}</strong>:
          </p>
          <dl class="facts">
            {plan.parts.map((part) => (
              <>
                <dt>{part.file}</dt>
                <dd>{part.content}</dd>
              </>
            ))}
          </dl>
          <p class="hint">{plan.privacy}</p>
        </>
      )}
    </Dialog>
  );
}
