import type { ComponentChildren } from 'preact';
import { useEffect, useId, useState } from 'preact/hooks';
import type { Problem } from '../../api';
import { look, problem } from '../../http';
import { Button } from '../../parts/Button';
import { Back, Dialog, useAction } from '../../parts/Dialog';
import { Choice } from '../../parts/Field';
import { ProblemNotice } from '../../parts/Notice';
import { TableHead } from '../../parts/TableHead';

const AGAIN_MS = 5000;

/** What a path answers, read again every few seconds: no event tells of it. */
export function usePolled<T>(path: string): [T | null, Problem | null, () => Promise<void>] {
  const [value, show] = useState<T | null>(null);
  const [failed, fail] = useState<Problem | null>(null);
  const read = async () => {
    try {
      const answer = await look<T>(path);
      show(answer);
      fail(null);
    } catch (error) {
      fail(problem(error));
    }
  };
  useEffect(() => {
    void read();
    const timer = setInterval(() => void read(), AGAIN_MS);
    return () => clearInterval(timer);
  }, [path]);
  return [value, failed, read];
}

interface TableProps {
  title: string;
  hint: string;
  button?: ComponentChildren;
  failed: Problem | null;
  /** Without the last one, which holds the actions. */
  columns: string[];
  rows: ComponentChildren[];
}

export function TableCard({ title, hint, button, failed, columns, rows }: TableProps) {
  const id = useId();
  return (
    <section class="card flush access" aria-labelledby={id}>
      <div class="card-head">
        <div>
          <h2 id={id}>{title}</h2>
          <p class="hint">{hint}</p>
        </div>
        {button}
      </div>
      <ProblemNotice problem={failed} />
      {rows.length > 0 && (
        <div class="scroll" tabIndex={0} role="group" aria-labelledby={id}>
          <table class="stacked" aria-labelledby={id}>
            <TableHead columns={columns} actions />
            <tbody>{rows}</tbody>
          </table>
        </div>
      )}
    </section>
  );
}

interface FormProps {
  title: string;
  /** On the button that sends the form. */
  verb: string;
  /** Why it cannot be sent yet. */
  reason?: string | null;
  action: () => Promise<unknown>;
  onClose: () => void;
  children: ComponentChildren;
}

/** A dialog with fields; Enter sends them, and a refusal is shown below them. */
export function FormDialog({ title, verb, reason, action, onClose, children }: FormProps) {
  const [busy, failed, begin] = useAction(action, onClose);
  const submit = (event: Event) => {
    event.preventDefault();
    if (!busy && !reason) begin();
  };
  return (
    <Dialog
      title={title}
      onClose={onClose}
      busy={busy}
      actions={
        <>
          <Back busy={busy} onClick={onClose}>
            Cancel
          </Back>
          <Button kind="primary" busy={busy} reason={reason} reasonAs="tip" onClick={begin}>
            {verb}
          </Button>
        </>
      }
    >
      <form class="fields" onSubmit={submit}>
        {children}
        <button type="submit" hidden />
      </form>
      <ProblemNotice problem={failed} />
    </Dialog>
  );
}

const ROLES = {
  viewer: 'viewer: reads status and settings',
  operator: 'operator: also admits hosts and manages content',
  deployer: 'deployer: also installs code, for clusters and for Bowline',
  admin: 'admin: also changes settings, users and leaders',
};

const TOKEN_ROLES = { metrics: 'metrics: only reads metrics', pull: 'pull: only pulls images', ...ROLES };

export function RoleChoice(props: { role: string; onPick: (role: string) => void; forToken?: boolean }) {
  const options = props.forToken ? TOKEN_ROLES : ROLES;
  return <Choice label="Role" value={props.role} options={options} onPick={props.onPick} />;
}
