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
  /** The column headings, excluding the final column of actions. */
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
  /** The label of the submit button. */
  verb: string;
  /** Why the form cannot be submitted yet. */
  reason?: string | null;
  action: () => Promise<unknown>;
  onClose: () => void;
  children: ComponentChildren;
}

/** A dialog with a form. Enter submits the form, and errors are shown below the fields. */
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
  viewer: 'viewer: can view status and settings',
  operator: 'operator: can also link hosts and manage content',
  deployer: 'deployer: can also deploy cluster software and Bowline updates',
  admin: 'admin: can also change settings, users and leaders',
};

const TOKEN_ROLES = { metrics: 'metrics: can only read metrics', pull: 'pull: can only pull images', ...ROLES };

export function RoleChoice(props: { role: string; onPick: (role: string) => void; forToken?: boolean }) {
  const options = props.forToken ? TOKEN_ROLES : ROLES;
  return <Choice label="Role" value={props.role} options={options} onPick={props.onPick} />;
}
