import {
  Button,
  bytes,
  Card,
  DialogButton,
  Link,
  Loading,
  Notice,
  PageHead,
  PlanConfirm,
  post,
  ProblemNotice,
  replace,
  sentence,
  StatusAge,
  Table,
  useAction,
  usePolled,
  useQuery,
  useRole,
  useState,
  useStatus,
  withLocalTimes,
  type Items,
} from 'bowline';
import type { Operation, SnapshotRow, VolumeList, VolumeRoutesVolumeOperation as VolumeOperation } from 'rest';
import { ChangeDialog, RestoreDialog, suggestion, type Started } from './Changes';
import { Snapshots } from './Snapshots';
import { isCurrent, isInUse, NewestCopy, pageOf, pathOf, sizeOf, State, type Volume } from './volume';

/** The page of one claim: its current volume, its earlier ones, and its snapshots. `&restore` opens the restore. */
export function Details({ claim }: { claim: string }) {
  const { status, failed, stale, reload } = useStatus<VolumeList>('/volumes');
  const [listed, unlisted, relist] = usePolled<Items<SnapshotRow>>(
    `/volumes/snapshots?namespace=${encodeURIComponent(claim)}`,
  );
  const [operation, setOperation] = useState('');
  const [picked, pick] = useState<string | null>(null);
  const restoring = useQuery('restore') !== null || picked !== null;
  const started: Started = (response) => {
    setOperation(response.operation ?? '');
    return Promise.all([reload(), relist()]);
  };
  const volumes = status?.items.filter((one) => one.claim === claim) ?? [];
  const current = volumes.find(isCurrent);
  const earlier = volumes.filter((one) => one !== current);
  const snapshots = listed?.items.filter((one) => one.claim === claim) ?? [];
  const suggested = suggestion(snapshots, current);
  const loaded = status !== null && listed !== null;
  const exists = volumes.length > 0 || snapshots.length > 0;
  const closeRestore = () => {
    pick(null);
    replace(pageOf(claim));
  };
  return (
    <>
      <PageHead title={claim} lead={<Link href="/volumes">All volumes</Link>}>
        {loaded && exists && (
          <Actions claim={claim} volume={current} suggested={suggested} after={started} onRestore={pick} />
        )}
      </PageHead>
      <ProblemNotice problem={failed ?? unlisted} />
      {operation && <Progress key={operation} id={operation} />}
      {!loaded && !failed && !unlisted && <Loading text="Reading the volume" />}
      {loaded && !exists && <Notice kind="info">There is no volume or snapshot with this name.</Notice>}
      {loaded && exists && !current && <Notice kind="info">This volume is not in use. You can restore a snapshot.</Notice>}
      {volumes.map(({ problem }) => problem && (
        <Notice kind="warn">
          <strong>{sentence(withLocalTimes(problem.detail))}</strong>
          <p class="fix">{problem.fix}</p>
        </Notice>
      ))}
      {status && current && <Facts list={status} volume={current} stale={stale} after={started} />}
      {listed && exists && <Snapshots snapshots={snapshots} current={current?.volume} after={started} onRestore={pick} />}
      {earlier.length > 0 && <Earlier volumes={earlier} stale={stale} after={started} onRestore={pick} />}
      {loaded && exists && restoring && (
        <RestoreDialog
          claim={claim}
          snapshots={snapshots}
          initial={picked ?? suggested}
          after={started}
          onClose={closeRestore}
        />
      )}
    </>
  );
}

function Progress({ id }: { id: string }) {
  const [operation] = usePolled<Operation>(`/operations/${id}`);
  if (!operation) return null;
  const { title, reason, status } = operation;
  const setback = status === 'failed' ? 'failed' : 'has a problem';
  if (reason) return <ProblemNotice problem={{ ...reason, title: `${title} ${setback}` }} />;
  return <Notice kind="info">{`${title}: ${status === 'completed' ? 'completed' : 'in progress'}.`}</Notice>;
}

function busyReason(volume: Volume | undefined) {
  if (volume?.state === 'unknown') return 'The state of the volume is unknown.';
  return volume?.activity ? 'An operation is running.' : null;
}

interface ActionsProps {
  claim: string;
  volume: Volume | undefined;
  /** The snapshot to restore by default; empty if there is none. */
  suggested: string;
  after: Started;
  onRestore: (snapshot: string) => void;
}

function Actions({ claim, volume, suggested, after, onRestore }: ActionsProps) {
  const notOperator = useRole('operator') ?? busyReason(volume);
  const blocked = useRole('deployer') ?? busyReason(volume);
  const [busy, failed, take] = useAction(() => post<VolumeOperation>(`${pathOf(claim)}/snapshots`).then(after));
  return (
    <>
      {volume && isInUse(volume) && (
        <Button busy={busy} reason={notOperator} onClick={take}>
          Take snapshot
        </Button>
      )}
      <Button
        kind={volume?.state === 'unavailable' ? 'primary' : undefined}
        reason={blocked ?? (suggested ? null : 'No reachable host has a snapshot of this volume.')}
        onClick={() => onRestore(suggested)}
      >
        Restore
      </Button>
      {volume &&
        ['Move', 'Reset'].map((action) => (
          <DialogButton
            key={action}
            reason={blocked}
            dialog={(close) => (
              <ChangeDialog action={action} claim={claim} volume={volume} after={after} onClose={close} />
            )}
          >
            {action}
          </DialogButton>
        ))}
      <ProblemNotice problem={failed} />
    </>
  );
}

function Facts({ list, volume, stale, after }: { list: VolumeList; volume: Volume; stale: boolean; after: Started }) {
  const deletable = !volume.bound && volume.state !== 'unknown';
  return (
    <Card title="Volume" actions={deletable && <DeleteButton key={volume.volume} volume={volume} after={after} />}>
      <dl class="facts">
        <dt>State</dt>
        <dd>
          <State volume={volume} stale={stale} />
        </dd>
        <dt>Host</dt>
        <dd>{volume.hostName}</dd>
        <dt>Size</dt>
        <dd>
          {sizeOf(volume)}
          {volume.capacity > 0 && ` of ${bytes(volume.capacity)}`}
        </dd>
        <dt>Newest copy</dt>
        <dd>
          <NewestCopy volume={volume} />
        </dd>
        <dt>ID</dt>
        <dd>{volume.volume}</dd>
        <StatusAge status={list} stale={stale} />
      </dl>
    </Card>
  );
}

interface EarlierProps {
  volumes: Volume[];
  stale: boolean;
  after: Started;
  onRestore: (snapshot: string) => void;
}

function Earlier({ volumes, stale, after, onRestore }: EarlierProps) {
  const notDeployer = useRole('deployer');
  return (
    <Card title="Earlier volumes" hint="A restore, a move or a reset keeps the old data until you delete it.">
      <Table label="Earlier volumes" columns={['Host', 'Size', 'State', 'Newest copy']} actions>
        {volumes.map((volume) => (
          <tr key={`${volume.hostName} ${volume.volume}`}>
            <th scope="row">
              {volume.hostName}
              <small>{volume.volume}</small>
            </th>
            <td data-label="Size">{sizeOf(volume)}</td>
            <td data-label="State">
              <State volume={volume} stale={stale} />
            </td>
            <td data-label="Newest copy">
              <NewestCopy volume={volume} />
            </td>
            <td class="end">
              <div style={{ display: 'flex', gap: '6px' }}>
                <Button
                  label={`Restore ${volume.claim} of ${volume.hostName}`}
                  reason={notDeployer ?? (volume.newest ? null : 'No reachable host has a snapshot of this volume.')}
                  onClick={() => onRestore(volume.newest?.name ?? '')}
                >
                  Restore
                </Button>
                <DeleteButton volume={volume} after={after} />
              </div>
            </td>
          </tr>
        ))}
      </Table>
    </Card>
  );
}

function DeleteButton({ volume, after }: { volume: Volume; after: Started }) {
  return (
    <DialogButton
      label={`Delete the volume of ${volume.claim} on ${volume.hostName}`}
      reason={useRole('deployer') ?? busyReason(volume)}
      dialog={(close) => (
        <PlanConfirm
          danger
          method="DELETE"
          path={`${pathOf(volume.claim)}/volumes/${volume.volume}`}
          phraseField="confirm"
          after={after}
          onClose={close}
        />
      )}
    >
      Delete
    </DialogButton>
  );
}
