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
import type { EtcdBackupsEtcdBackup as Backup } from 'rest';

const RECOVER = '/cluster/recover';
const BACKUPS = '/backups/etcd';

const REASONS: Record<string, string> = {
  scheduled: 'Scheduled',
  manual: 'Manual',
  'before-upgrade': 'Before an upgrade',
  site: 'For a site backup',
  restored: 'From a site backup',
};

/** A backup's name is its number and its reason. */
const reasonOf = (name: string) => REASONS[name.replace(/^\d+-/, '')] ?? 'Other';

/** Rebuilds etcd from a backup or, if `backup` is empty, from this node's current data. */
export function RecoverDialog({ backup, onClose }: { backup: string; onClose: () => void }) {
  return (
    <PlanConfirm
      title={backup ? `Restore the etcd backup ${backup}?` : 'Recover the cluster from this node?'}
      danger
      method="POST"
      path={RECOVER}
      body={{ backup }}
      phraseField="confirm"
      onClose={onClose}
    >
      {!backup && (
        <p>
          Recover only if most control-plane nodes are lost for good. If you can bring them back, the cluster
          continues without losing data.
        </p>
      )}
    </PlanConfirm>
  );
}

export function EtcdBackupsCard() {
  const [backups, failed, reload] = usePolled<Items<Backup>>(BACKUPS);
  const [busy, refused, take] = useAction(() => post(BACKUPS).then(reload));
  const notDeployer = useRole('deployer');
  const notAdmin = useRole('admin');
  return (
    <Card
      title="etcd backups"
      hint="For undoing a change to Kubernetes. They are taken automatically, stay on this node, and have no application data."
      actions={
        <Button reason={notDeployer} busy={busy} onClick={take}>
          Back up etcd
        </Button>
      }
    >
      <ProblemNotice problem={refused ?? failed} />
      {backups?.items.length === 0 && <p class="hint">This node has no etcd backups yet.</p>}
      {backups && backups.items.length > 0 && (
        <Table label="etcd backups on this node" columns={['Taken', 'Reason', 'Size']} actions>
          {backups.items.map(({ name, takenAt, bytes: size }) => (
            <tr key={name}>
              <th scope="row">
                {dateTime(takenAt)}
                <small>{name}</small>
              </th>
              <td data-label="Reason">{reasonOf(name)}</td>
              <td data-label="Size">{bytes(size)}</td>
              <td class="end">
                <DialogButton
                  label={`Restore ${name}`}
                  reason={notAdmin}
                  dialog={(close) => <RecoverDialog backup={name} onClose={close} />}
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
