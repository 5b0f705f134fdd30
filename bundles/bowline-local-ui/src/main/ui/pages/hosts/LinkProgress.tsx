import type { LinkOperation } from '../../api';
import { Button } from '../../parts/Button';
import { Dialog } from '../../parts/Dialog';
import { Notice, ProblemNotice } from '../../parts/Notice';
import { Steps, type StepRow } from '../../parts/Steps';
import { leaderOf, self, useStore, type State } from '../../store';
import { stepRows } from './PastLinks';

/** Once this step has started, the token may have been used and this host may have been admitted. */
const PROVE = 'Prove the one-time password';

interface Props {
  title: string;
  started: LinkOperation;
  onClose: () => void;
}

/** Shows the progress of linking, up to the end of the first content sync. */
export function LinkProgress({ title, started, onClose }: Props) {
  const state = useStore();
  const operation = state.link?.operations.find((one) => one.id === started.id) ?? started;
  const rows = stepRows(operation);
  if (operation.status === 'completed') rows.push(firstSync(state));
  return (
    <Dialog
      title={title}
      onClose={onClose}
      wide
      actions={
        <Button kind="primary" onClick={onClose}>
          {operation.status === 'completed' ? 'Done' : 'Close'}
        </Button>
      }
    >
      <div class="progress" aria-live="polite">
        {operation.status === 'completed' && (
          <Notice kind="good">
            <strong>Linked to {leaderOf(state)?.name ?? 'the leader'}</strong>
            <p>Both hosts now show the same Linked Edge Hosts table.</p>
          </Notice>
        )}
        {operation.status === 'failed' && <ProblemNotice problem={operation.reason} />}
        <Steps label="Linking steps" lined rows={rows} />
        {operation.status === 'failed' && isUntouched(operation) && (
          <p class="hint">Nothing was changed on either host.</p>
        )}
        {(operation.status === 'pending' || operation.status === 'in-progress') && (
          <p class="hint">You can close this dialog. Linking continues in the background.</p>
        )}
      </div>
    </Dialog>
  );
}

const isUntouched = ({ steps }: LinkOperation) =>
  steps.some((step) => step.title === PROVE && step.status === 'pending');

function firstSync(state: State): StepRow {
  const cell = self(state)?.content;
  if (!cell || cell.state === 'syncing') {
    return {
      title: 'First sync',
      status: 'in-progress',
      detail: cell ? `${cell.percent} %` : undefined,
    };
  }
  if (cell.state === 'synced') {
    return { title: 'First sync', status: 'completed', detail: 'Content is Synced' };
  }
  return { title: 'First sync', status: 'failed', detail: cell.reason, fix: cell.fix };
}
