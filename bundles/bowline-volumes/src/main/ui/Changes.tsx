import { Choice, dateTime, Field, PlanConfirm, useState, useTopic } from 'bowline';
import type { ClusterView, SnapshotRow, VolumeRoutesVolumeOperation as VolumeOperation } from 'rest';
import { pathOf, type Volume } from './volume';

export type Started = (response: Partial<VolumeOperation>) => Promise<unknown>;

interface Props {
  claim: string;
  after: Started;
  onClose: () => void;
}

const CANNOT_TAKE_VOLUMES = ['away', 'leaving', 'waiting', 'joining'];

/**
 * Offers the nodes that are reachable and staying. If the selected one stops being offered, the choice is automatic
 * again; the plan names the result.
 */
function useTarget(except?: string) {
  const nodes = useTopic<ClusterView>('cluster')?.cluster?.nodes ?? [];
  const options: Record<string, string> = { '': 'Choose automatically' };
  nodes
    .filter(({ name, state }) => name !== except && !CANNOT_TAKE_VOLUMES.includes(state))
    .forEach(({ name }) => (options[name] = name));
  const [picked, pick] = useState('');
  const host = picked in options ? picked : '';
  return { host, choice: <Choice label="Host" value={host} options={options} onPick={pick} /> };
}

const nameOf = (claim: string) => claim.split('/')[1];

/** A reset and a restore take their title from the plan, which also names the other volumes that lose data. */
export function ChangeDialog({ action, volume, claim, after, onClose }: Props & { action: string; volume: Volume }) {
  const { host, choice } = useTarget(action === 'Move' ? volume.hostName : undefined);
  return (
    <PlanConfirm
      title={action === 'Move' ? `Move ${claim}?` : undefined}
      danger={action !== 'Move'}
      method="POST"
      path={`${pathOf(claim)}/${action.toLowerCase()}`}
      body={{ claim: nameOf(claim), host }}
      after={after}
      onClose={onClose}
    >
      {choice}
    </PlanConfirm>
  );
}

/**
 * Returns the name of the newest snapshot that can be restored, or an empty string. A recovered snapshot is never
 * suggested, because only its holder vouches for it, and neither is one of a volume that has been replaced.
 */
export function suggestion(snapshots: SnapshotRow[], current: Volume | undefined): string {
  const usable = (one: SnapshotRow) =>
    one.copies.length > 0 && one.trigger !== 'recovered' && (!current || one.volume === current.volume);
  return snapshots.find(usable)?.name ?? '';
}

interface RestoreProps extends Props {
  snapshots: SnapshotRow[];
  /** The snapshot that is selected at first. A newer one does not change the selection while the dialog is open. */
  initial: string;
}

export function RestoreDialog({ claim, snapshots, initial, after, onClose }: RestoreProps) {
  const [snapshot, pick] = useState(initial);
  const [newClaim, setNewClaim] = useState('');
  const { host, choice } = useTarget();
  const options: Record<string, string> = snapshot ? {} : { '': 'Choose automatically' };
  snapshots
    .filter((one) => one.copies.length > 0 || one.name === snapshot)
    .forEach((one) => (options[one.name] = `${dateTime(one.time)} · ${one.label}`));
  return (
    <PlanConfirm
      danger
      method="POST"
      path={`${pathOf(claim)}/restore`}
      body={{ claim: nameOf(claim), snapshot: snapshot || undefined, host, as: newClaim.trim() || undefined }}
      typed={newClaim !== ''}
      after={after}
      onClose={onClose}
    >
      <Choice label="Snapshot" value={snapshot} options={options} onPick={pick} />
      {choice}
      <Field
        label="Restore as a copy (optional)"
        hint="Enter a new name to get the snapshot as a second volume. The application then keeps its current data."
        value={newClaim}
        onInput={setNewClaim}
      />
    </PlanConfirm>
  );
}
