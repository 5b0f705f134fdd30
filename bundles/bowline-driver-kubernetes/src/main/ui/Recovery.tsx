import {
  Button,
  bytes,
  Card,
  dateTime,
  DialogButton,
  PlanConfirm,
  post,
  ProblemNotice,
  Table,
  useAction,
  usePolled,
  useRole,
  type Items,
} from 'bowline';
import type { EtcdSnapshotsEtcdSnapshot as Snapshot } from 'rest';

const RECOVER = '/kubernetes/recover';
const SNAPSHOTS = '/kubernetes/snapshots';

/** Rebuilds etcd from a snapshot or, if `snapshot` is empty, from this node's current data. */
export function RecoverDialog({ snapshot, onClose }: { snapshot: string; onClose: () => void }) {
  return (
    <PlanConfirm
      title={snapshot ? `Restore the snapshot ${snapshot}?` : 'Recover the cluster from this node?'}
      danger
      method="POST"
      path={RECOVER}
      body={{ snapshot }}
      phraseField="confirm"
      onClose={onClose}
    >
      {!snapshot && (
        <p>
          Recover only if most control-plane nodes are lost for good. If you can bring them back, the cluster
          continues without losing data.
        </p>
      )}
    </PlanConfirm>
  );
}

export function SnapshotsCard() {
  const [snapshots, failed, reload] = usePolled<Items<Snapshot>>(SNAPSHOTS);
  const [busy, refused, take] = useAction(() => post(SNAPSHOTS).then(reload));
  const notDeployer = useRole('deployer');
  const notAdmin = useRole('admin');
  return (
    <Card
      title="etcd snapshots"
      hint="Snapshots on this node. They contain the Kubernetes objects, but not the data in volumes."
      actions={
        <Button reason={notDeployer} busy={busy} onClick={take}>
          Take snapshot
        </Button>
      }
    >
      <ProblemNotice problem={refused ?? failed} />
      {snapshots?.items.length === 0 && <p class="hint">This node has no snapshots yet.</p>}
      {snapshots && snapshots.items.length > 0 && (
        <Table label="Snapshots on this node" columns={['Snapshot', 'Taken', 'Size']} actions>
          {snapshots.items.map(({ name, takenAt, bytes: size }) => (
            <tr key={name}>
              <th scope="row">{name}</th>
              <td data-label="Taken">{dateTime(takenAt)}</td>
              <td data-label="Size">{bytes(size)}</td>
              <td class="end">
                <DialogButton
                  label={`Restore ${name}`}
                  reason={notAdmin}
                  dialog={(close) => <RecoverDialog snapshot={name} onClose={close} />}
                >
                  Restore
                </DialogButton>
              </td>
            </tr>
          ))}
        </Table>
      )}
    </Card>
  );
}
