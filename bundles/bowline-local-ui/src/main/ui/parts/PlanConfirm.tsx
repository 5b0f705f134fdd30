import type { ComponentChildren } from 'preact';
import { call } from '../http';
import { Confirm } from './Dialog';
import { PlannedRows, usePlan, whyNot, type Call } from './Planned';

interface Props extends Call {
  title: string;
  /** A description of the action, in full sentences. */
  children: ComponentChildren;
  danger?: boolean;
  /** Refreshes the page after the action. */
  after?: () => Promise<unknown>;
  onClose: () => void;
}

/** Shows the plan for an action, asks for confirmation, then runs the action. */
export function PlanConfirm(props: Props) {
  const { title, method, path, body, open, children, danger, after, onClose } = props;
  const planned = usePlan(props);
  const action = async () => {
    await call(method, path, body);
    await after?.();
  };
  return (
    <Confirm
      title={title}
      danger={danger}
      action={action}
      reason={whyNot(planned, open)}
      onClose={onClose}
      wide
    >
      {children}
      {!open && <PlannedRows planned={planned} />}
    </Confirm>
  );
}
