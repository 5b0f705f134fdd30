import type { Operation } from '../../api';
import { remove } from '../../http';
import { Confirm, DialogButton } from '../../parts/Dialog';
import { mayDeploy, useStore, type State } from '../../store';
import { notYoursToDelete } from '../cluster/actions';

interface Props {
  operation: Operation;
  /** Brings what came of it onto the page. */
  after: () => Promise<unknown>;
}

/** Ends an operation before its time, once it was told what that does. */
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
    <DialogButton label={`Cancel ${title}`} reason={notYours(state, operation)} dialog={dialog}>
      Cancel
    </DialogButton>
  );
}

/** Who may cancel; others are told so where they would. */
function notYours(state: State, { kind }: Operation): string | null {
  const cluster = kind === 'cluster' ? state.cluster?.cluster : null;
  if (mayDeploy(state)) return cluster ? notYoursToDelete(state, cluster) : null;
  return `The role ${state.session?.role ?? ''} cancels nothing. Ask a deployer or an admin.`;
}
