import type { ComponentChildren } from 'preact';
import { call } from '../http';
import { Confirm } from './Dialog';
import { PlannedRows, usePlan, whyNot, type Call } from './Planned';

interface Props extends Call {
  title: string;
  /** What the action does to what, in full sentences. */
  children: ComponentChildren;
  danger?: boolean;
  /** Brings what the action has changed onto the page. */
  after?: () => Promise<unknown>;
  onClose: () => void;
}

/** Shows what an action will change on which host and what stays, asks for confirmation, then does it. */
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
