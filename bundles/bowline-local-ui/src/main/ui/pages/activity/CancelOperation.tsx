import type { Operation } from '../../api';
import { remove } from '../../http';
import { Confirm, DialogButton } from '../../parts/Dialog';
import { mayDeploy, useStore, type State } from '../../store';
import { missingRoleToDelete } from '../cluster/actions';

interface Props {
  operation: Operation;
  /** Refreshes the page after the operation is cancelled. */
  after: () => Promise<unknown>;
}

/** Cancels an operation after showing the consequences and asking for confirmation. */
export function CancelOperation({ operation, after }: Props) {
  const state = useStore();
  const { id, title, cancelling } = operation;
  const action = async () => {
    await remove(`/operations/${encodeURIComponent(id)}`);
    await after();
  };
  const dialog = (close: () => void) => (
    <Confirm title={`Cancel ${title}?`} danger back="Back" action={action} onClose={close}>
      <p>{cancelling}</p>
    </Confirm>
  );
  return (
    <DialogButton label={`Cancel ${title}`} reason={missingRole(state, operation)} dialog={dialog}>
      Cancel
    </DialogButton>
  );
}

/** Returns the reason the user cannot cancel the operation, or null if it is allowed. */
function missingRole(state: State, { kind }: Operation): string | null {
  const cluster = kind === 'cluster' ? state.cluster?.cluster : null;
  if (mayDeploy(state)) return cluster ? missingRoleToDelete(state, cluster) : null;
  return `The ${state.session?.role ?? ''} role cannot cancel operations. Ask a deployer or an admin.`;
}
