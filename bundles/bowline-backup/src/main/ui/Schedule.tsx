import {
  Button,
  bytes,
  call,
  Choice,
  Dialog,
  Field,
  Link,
  Loading,
  Notice,
  ProblemNotice,
  useAction,
  useAgent,
  usePolled,
  useState,
  useTopic,
  type Items,
} from 'bowline';
import type { BackupSchedule, BackupSchedulerBackupDisk as Disk, BackupStatus, ClusterView } from 'rest';
import { KEY_NEEDED, useKeySetup } from './Key';

const TITLE = 'Schedule site backups';

const INTERVALS: Record<string, string> = { 6: 'Every 6 hours', 12: 'Every 12 hours', 24: 'Every day', 168: 'Every week' };

export const describeInterval = (hours: number) =>
  INTERVALS[hours] ?? (hours === 1 ? 'Every hour' : `Every ${hours} hours`);

interface Props {
  status: BackupStatus;
  reload: () => Promise<void>;
  onClose: () => void;
}

/** Sets up the schedule, after creating a key if the site has none. */
export function ScheduleDialog(props: Props) {
  const { status, reload, onClose } = props;
  const key = useKeySetup(reload);
  if (status.publicKeys.length > 0) return <ScheduleForm {...props} />;
  const actions = (
    <>
      <Button onClick={onClose}>Cancel</Button>
      {key.button}
    </>
  );
  return (
    <Dialog title={TITLE} onClose={onClose} actions={actions}>
      <p>{KEY_NEEDED}</p>
      {key.form}
    </Dialog>
  );
}

function ScheduleForm({ status: { schedule, destination }, reload, onClose }: Props) {
  const self = useAgent().host?.name ?? '';
  const nodes = useTopic<ClusterView>('cluster')?.cluster?.nodes ?? [];
  const [disks, unlisted] = usePolled<Items<Disk>>('/backups/schedule/disks');
  const [host, setHost] = useState(destination ? schedule.host : self);
  const [typed, setTyped] = useState(destination ? schedule.directory : null);
  const [interval, pickInterval] = useState(String(schedule.intervalHours));
  const [keep, setKeep] = useState(String(schedule.keep));
  const found = host === self ? disks?.items : undefined;
  const directory = typed ?? found?.[0]?.directory ?? '';
  const send = (wanted: BackupSchedule) => call('PUT', '/backups/schedule', wanted).then(reload);
  const [saving, refused, save] = useAction(
    () => send({ host, directory: directory.trim(), intervalHours: Number(interval), keep: Number(keep) }),
    onClose,
  );
  const [stopping, notStopped, stop] = useAction(() => send({ ...schedule, directory: '' }), onClose);
  const leaders = [self, host].concat(nodes.filter((node) => node.role === 'control-plane').map((node) => node.name));
  const incomplete = !directory.trim() ? 'Enter a directory.' : /^\d{1,4}$/.test(keep) ? null : 'Enter how many to keep.';
  const actions = (
    <>
      <Button onClick={onClose}>Cancel</Button>
      {destination && (
        <Button busy={stopping} onClick={stop}>
          Turn off
        </Button>
      )}
      <Button kind="primary" busy={saving} reason={incomplete} onClick={save}>
        Save
      </Button>
    </>
  );
  return (
    <Dialog title={TITLE} busy={saving || stopping} onClose={onClose} actions={actions}>
      <p>Each backup includes the applications’ data, and is read back before an older one is deleted.</p>
      <Choice label="Host" value={host} options={Object.fromEntries(leaders.map((one) => [one, one]))} onPick={setHost} />
      {!disks && !unlisted && <Loading text="Looking for disks" />}
      {found?.length === 0 && (
        <Notice kind="info">
          No disk is mounted under /mnt or /media on {host}. Mount a USB disk or a network share, and it appears here.
          Without one, you can{' '}
          <Link href="/backups?now" onClick={onClose}>
            download a backup
          </Link>{' '}
          instead.
        </Notice>
      )}
      <Field
        label="Directory"
        hint={
          found?.map((disk) => `${disk.directory} has ${bytes(disk.freeBytes)} free.`).join(' ') ||
          'It must be on another disk than the host’s own.'
        }
        value={directory}
        onInput={setTyped}
      />
      <Choice
        label="How often"
        hint="The first backup is written at once."
        value={interval}
        options={{ ...INTERVALS, [schedule.intervalHours]: describeInterval(schedule.intervalHours) }}
        onPick={pickInterval}
      />
      <Field label="Backups to keep" value={keep} onInput={setKeep} />
      <ProblemNotice problem={refused ?? notStopped ?? unlisted} />
    </Dialog>
  );
}
