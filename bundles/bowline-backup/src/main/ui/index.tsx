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

const HEAD = 1 << 20; // bytes of a backup that its plan needs

/** Downloads a backup of this host, or restores that of another one here. */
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
      hint="With a backup, a new machine takes the place of a lost host."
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
          The agent restarts as {restored.name}. Reload this page in half a minute, and sign in as
          a user of that host. The page then has that host’s certificate, or a new one.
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
        The backup has this host’s users, settings and audit log, and all that its group has agreed
        on. It has no data of what a cluster runs.
      </p>
      <Choice
        label="Content"
        value={noContent}
        options={{ false: 'Include it', true: 'Leave it out; other hosts have it too' }}
        onPick={pick}
      />
      <Notice kind="warn">
        The file is not encrypted, and has this host’s private key and the group’s secrets. Whoever
        has it can act as this host.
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
      title={`Restore ${plan?.name ?? file.name} here?`}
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
            A backup of <strong>{plan.name}</strong>, made at {dateTime(plan.time)}.
          </p>
          {plan.effects.map((effect) => (
            <p>{effect}</p>
          ))}
        </>
      )}
    </Confirm>
  );
}

const HELP = { doc: 'backup', commands: { 'host:backup -o FILE': 'writes a backup of this host' } };

export default {
  cards: [{ page: '/diagnostics', order: 30, component: Backup, help: HELP }],
  auditTitles: {
    'host.backup': 'Backup made',
    'host.restore': 'Restored from a backup',
  },
} satisfies Extension;
