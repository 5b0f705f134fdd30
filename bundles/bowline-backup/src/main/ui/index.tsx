import {
  ago,
  Button,
  Card,
  Chip,
  dateTime,
  DialogButton,
  Loading,
  Notice,
  ProblemNotice,
  replace,
  sentence,
  useAgent,
  usePolled,
  useQuery,
  useQuorum,
  useRole,
  useState,
  useStatus,
  withLocalTimes,
  type Extension,
  type Tone,
} from 'bowline';
import type { BackupStatus } from 'rest';
import { DownloadDialog, isRunning, Progress, STATUS } from './Download';
import { RestoreCard } from './Restore';
import { describeInterval, ScheduleDialog } from './Schedule';

/** Only a schedule that has written its last backup is green, because a manual backup just gets older. */
function stateOf({ destination, problem, time }: BackupStatus): [Tone, string] {
  if (!destination) return ['calm', 'Not scheduled'];
  if (problem) return ['warn', 'Not current'];
  return time ? ['good', 'Scheduled'] : ['busy', 'Waiting for the first backup'];
}

/** `?setup` opens the dialog for the schedule, and `?now` the one for a download. */
function SiteCard() {
  const { status, failed, stale, reload } = useStatus<BackupStatus>(STATUS);
  const follower = useAgent().groupRole === 'follower';
  const noQuorum = useQuorum();
  const blocked = useRole('admin') ?? (follower ? 'Back up the site on a leader.' : noQuorum);
  const [opened, open] = useState(false);
  const setup = useQuery('setup') !== null;
  const now = useQuery('now') !== null;
  const close = () => {
    open(false);
    replace('/backups');
  };
  const [tone, text]: [Tone, string] = status && !stale ? stateOf(status) : ['calm', 'Unknown'];
  const actions = status && (
    <>
      <Chip tone={tone} text={text} />
      <Button kind={status.destination ? 'plain' : 'primary'} icon="clock" reason={blocked} onClick={() => open(true)}>
        {status.destination ? 'Change the schedule' : 'Set up a schedule'}
      </Button>
      <DialogButton
        icon="download"
        reason={blocked}
        dialog={(done) => <DownloadDialog site status={status} reload={reload} onClose={done} />}
      >
        Back up now
      </DialogButton>
    </>
  );
  const running = status?.attempts.find((one) => one.site && isRunning(one));
  return (
    <Card title="Site backup" hint="One encrypted file with everything, including application data." actions={actions}>
      <ProblemNotice problem={failed} />
      {!status && !failed && <Loading text="Reading the status" />}
      {(setup || now) && blocked && <Notice kind="info">{blocked}</Notice>}
      {status?.problem && <Notice kind="warn">{sentence(withLocalTimes(status.problem))}</Notice>}
      {running && !stale && <Progress attempt={running} />}
      {status && <Facts status={status} />}
      {status && !blocked && (opened || setup) && <ScheduleDialog status={status} reload={reload} onClose={close} />}
      {status && !blocked && now && <DownloadDialog site status={status} reload={reload} onClose={close} />}
    </Card>
  );
}

const when = (time: string) => `${dateTime(time)} (${ago(time)})`;

function Facts({ status }: { status: BackupStatus }) {
  const { schedule, destination, time, file, verified, manual } = status;
  return (
    <dl class="facts">
      <dt>Schedule</dt>
      <dd>
        {destination
          ? `${describeInterval(schedule.intervalHours)} to ${schedule.directory} on ${schedule.host}, keeping ${schedule.keep}`
          : 'None'}
      </dd>
      {(destination || time) && (
        <>
          <dt>Last scheduled backup</dt>
          <dd>
            {time ? when(time) : 'None in this directory yet'}
            {verified && <p class="hint">{file} was read back and verified on {dateTime(verified)}.</p>}
          </dd>
        </>
      )}
      <dt>Last manual backup</dt>
      <dd>{manual ? when(manual) : 'None'}</dd>
    </dl>
  );
}

function HostCard() {
  const [status, , reload] = usePolled<BackupStatus>(STATUS);
  const notAdmin = useRole('admin');
  const actions = status && (
    <DialogButton
      icon="download"
      reason={notAdmin}
      dialog={(done) => <DownloadDialog site={false} status={status} reload={reload} onClose={done} />}
    >
      Back up this host
    </DialogButton>
  );
  return (
    <Card
      title="Host backup"
      hint="Lets a new machine take over this host’s identity. It has no application data."
      actions={actions}
    />
  );
}

const HELP = {
  doc: 'backup',
  commands: {
    'backup:create -o FILE': 'Back up the whole site',
    'backup:create --this-host -o FILE': 'Back up this host',
    'backup:status': 'Show the schedule and the last backup',
    'setting:set bowline.backup host=HOST directory=DIR': 'Schedule site backups',
    'backup:restore FILE --key FILE': 'Restore the site on this machine',
  },
};

export default {
  cards: [
    { page: '/backups', order: 10, component: SiteCard, help: HELP },
    { page: '/backups', order: 20, component: HostCard },
    { page: '/backups', order: 30, component: RestoreCard },
  ],
  auditTitles: {
    'host.backup': 'Host backup',
    'host.restore': 'Restored from a backup',
    'site.backup': 'Site backup',
  },
} satisfies Extension;
