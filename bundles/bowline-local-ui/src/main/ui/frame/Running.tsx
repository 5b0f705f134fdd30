import { useState } from 'preact/hooks';
import type { Items, Operation } from '../api';
import { useChange, useGet } from '../hooks';
import { OperationEntry } from '../pages/activity/Entries';
import { Chip } from '../parts/Chip';
import { Dialog } from '../parts/Dialog';
import { Notice, ProblemNotice } from '../parts/Notice';
import { useStore } from '../store';

const POLL_MS = 3000; // any module can start an operation, including one without an event topic

/** Shows the running operations of all modules. A click opens their steps. */
export function Running() {
  const { link, updates, cluster, connected } = useStore();
  const [list, failed, reload] = useGet<Items<Operation>>('/operations?unfinished=true', POLL_MS);
  const [open, setOpen] = useState(false);
  const changes = JSON.stringify([link?.last?.status, updates?.rollout?.state, cluster?.cluster?.state]);
  useChange(changes, reload);
  const running = list?.items ?? [];
  const waits = running.every((operation) => operation.status === 'paused' || failedStep(operation));
  return (
    <span class="running">
      {running.length > 0 && connected && !failed && (
        <button type="button" title="Show the steps" onClick={() => setOpen(true)}>
          <Chip tone={waits ? 'warn' : 'busy'} icon={waits ? 'pause' : 'sync'} text={summary(running)} />
        </button>
      )}
      {open && (
        <Dialog wide title="Running operations" onClose={() => setOpen(false)}>
          <ProblemNotice problem={failed} />
          {running.length === 0 && <Notice kind="info">All operations have ended. Activity shows their results.</Notice>}
          <ol class="entries timeline">
            {running.map((operation) => (
              <OperationEntry key={operation.id} operation={operation} refresh={reload} />
            ))}
          </ol>
        </Dialog>
      )}
    </span>
  );
}

const failedStep = ({ steps }: Operation) => steps.find((step) => step.status === 'failed');

/** Counts the steps if the future ones are known, and otherwise names the current one. */
function summary(running: Operation[]): string {
  if (running.length > 1) return `${running.length} operations`;
  const [{ title, steps }] = running;
  const failed = failedStep(running[0]);
  if (failed) return `${title}: ${failed.title} (failed)`;
  const count = (status: string) => steps.filter((step) => step.status === status).length;
  if (count('pending') + count('in-progress') > 1) {
    const completed = count('completed'); // stays 0 until the end if all steps run together, as in a key rotation
    return completed > 0 ? `${title}: ${completed} of ${steps.length}` : title;
  }
  const current = steps.filter((step) => step.status !== 'completed').pop();
  return current ? `${title}: ${current.title}` : title;
}
