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

/** The log of any host, and the support bundle of one host or all. */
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
    host?.self || here?.leader ? null : 'A follower may read only itself. Use the leader.';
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
          reason={notOperator ?? follower ?? (host ? null : 'Choose one host.')}
          onClick={() => show('logs')}
        >
          Logs
        </Button>
        <Button icon="download" reason={notAdmin ?? follower} onClick={() => show('bundle')}>
          Support bundle
        </Button>
      </div>
      {open === 'logs' && host && <LogDialog name={host.name} path={`/logs/${id}`} onClose={close} />}
      {open === 'bundle' && <BundleDialog host={id} onClose={close} />}
    </Card>
  );
}

/** Lists what the bundle will contain, before it is downloaded. */
function BundleDialog({ host, onClose }: { host: string; onClose: () => void }) {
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
          <strong>Some hosts are left out</strong>
          <p>{plan.missing.map(sentence).join(' ')}</p>
        </Notice>
      )}
      {plan && plan.hosts.length > 0 && (
        <>
          <p>
            A zip archive with these files of <strong>{plan.hosts.join(', ')}</strong>:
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
