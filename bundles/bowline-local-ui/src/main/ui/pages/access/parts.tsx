import type { ComponentChildren } from 'preact';
import type { Problem } from '../../api';
import { useAction } from '../../hooks';
import { Card } from '../../parts/Card';
import { ActionDialog } from '../../parts/Dialog';
import { Choice } from '../../parts/Field';
import { ProblemNotice } from '../../parts/Notice';
import { Table } from '../../parts/Table';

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
  return (
    <Card title={title} hint={hint} actions={button} class="access">
      <ProblemNotice problem={failed} />
      {rows.length > 0 && (
        <Table label={title} columns={columns} actions>
          {rows}
        </Table>
      )}
    </Card>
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
    <ActionDialog title={title} verb={verb} reason={reason} busy={busy} onAction={begin} onClose={onClose}>
      <form class="fields" onSubmit={submit}>
        {children}
        <button type="submit" hidden />
      </form>
      <ProblemNotice problem={failed} />
    </ActionDialog>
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
