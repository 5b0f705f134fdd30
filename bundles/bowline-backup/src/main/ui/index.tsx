import {
  Button,
  call,
  Card,
  Choice,
  Confirm,
  dateTime,
  Dialog,
  Icon,
  Loading,
  Notice,
  ProblemNotice,
  url,
  useAgent,
  useDryRun,
  useRef,
  useRole,
  useState,
  whyNot,
  type Extension,
} from 'bowline';
import type { RestorePlan } from 'rest';

const HEAD = 1 << 20; // the dry run needs only this many bytes of a backup

/** Downloads a backup of this host, or restores another host's backup on it. */
function Backup() {
  const input = useRef<HTMLInputElement>(null);
  const [making, make] = useState(false);
  const [file, choose] = useState<File | null>(null);
  const [restored, done] = useState<RestorePlan | null>(null);
  const reason = useRole('admin');
  const buttons = (
    <>
      <Button icon="download" reason={reason} onClick={() => make(true)}>
        Back up
      </Button>
      <Button icon="upload" reason={reason} onClick={() => input.current?.click()}>
        Restore
      </Button>
    </>
  );
  return (
    <Card
      title="Backup and restore"
      hint="Use a backup to replace a lost host with a new machine."
      actions={buttons}
    >
      <input
        ref={input}
        type="file"
        hidden
        onChange={(event) => {
          choose(event.currentTarget.files?.[0] ?? null);
          event.currentTarget.value = '';
        }}
      />
      {restored && (
        <Notice kind="warn">
          The agent is restarting as {restored.name}. Reload this page in 30 seconds and sign in as
          a user of that host. The page will use either that host’s certificate or a new one.
        </Notice>
      )}
      {making && <BackupDialog onClose={() => make(false)} />}
      {file && <RestoreDialog file={file} onRestored={done} onClose={() => choose(null)} />}
    </Card>
  );
}

function BackupDialog({ onClose }: { onClose: () => void }) {
  const name = useAgent().host?.name ?? 'host';
  const [noContent, pick] = useState('false');
  const day = new Date().toISOString().slice(0, 10);
  return (
    <Dialog
      title={`Back up ${name}`}
      onClose={onClose}
      actions={
        <>
          <Button onClick={onClose}>Close</Button>
          <a
            class="button primary"
            href={url(`/host/backup?noContent=${noContent}`)}
            download={`${name}-${day}.backup.tar.gz`}
          >
            <Icon name="download" />
            Download
          </a>
        </>
      }
    >
      <p>
        The backup contains this host’s users, settings and audit log, and the shared state of its
        group. It does not contain a cluster’s application data.
      </p>
      <Choice
        label="Content"
        value={noContent}
        options={{ false: 'Include content', true: 'Exclude content (other hosts have a copy)' }}
        onPick={pick}
      />
      <Notice kind="warn">
        The file is not encrypted and contains this host’s private key and the group’s secrets.
        Anyone who has the file can impersonate this host.
      </Notice>
    </Dialog>
  );
}

interface RestoreProps {
  file: File;
  onRestored: (plan: RestorePlan) => void;
  onClose: () => void;
}

function RestoreDialog({ file, onRestored, onClose }: RestoreProps) {
  const planned = useDryRun(file.name, (more) =>
    call<RestorePlan>('PUT', '/host/restore?dryRun=true', file.slice(0, HEAD), more),
  );
  const plan = planned && 'host' in planned ? planned : null;
  return (
    <Confirm
      title={`Restore ${plan?.name ?? file.name} on this host?`}
      danger
      wide
      reason={whyNot(planned)}
      action={() => call<RestorePlan>('PUT', '/host/restore', file).then(onRestored)}
      onClose={onClose}
    >
      {planned === null && <Loading text="Reading the backup" />}
      {planned && <ProblemNotice problem={'failed' in planned ? planned.failed : planned.refused} />}
      {plan && (
        <>
          <p>
            Backup of <strong>{plan.name}</strong>, created on {dateTime(plan.time)}.
          </p>
          {plan.effects.map((effect) => (
            <p>{effect}</p>
          ))}
        </>
      )}
    </Confirm>
  );
}

const HELP = { doc: 'backup', commands: { 'host:backup -o FILE': 'Back up this host' } };

export default {
  cards: [{ page: '/host', order: 30, component: Backup, help: HELP }],
  auditTitles: {
    'host.backup': 'Backup created',
    'host.restore': 'Restored from a backup',
  },
} satisfies Extension;
