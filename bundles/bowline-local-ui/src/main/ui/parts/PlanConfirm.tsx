import type { ComponentChildren } from 'preact';
import { useState } from 'preact/hooks';
import { useAction } from '../hooks';
import { Button } from './Button';
import { ActionDialog } from './Dialog';
import { Field } from './Field';
import { ProblemNotice } from './Notice';
import { loaded, usePlan, whyNot, type Call } from './Planned';
import { PlanView } from './PlanView';

interface Props<T> extends Call {
  /** Defaults to the title of the plan. */
  title?: string;
  /** A description of the action in full sentences, and any input fields. */
  children?: ComponentChildren;
  /** The text of the main button. Defaults to "Confirm". */
  verb?: string;
  danger?: boolean;
  /** Why the action cannot be confirmed yet, even if its plan allows it. */
  reason?: string | null;
  /** The field of the JSON body that receives the plan's phrase after the user has typed it. */
  phraseField?: string;
  phraseLabel?: string;
  /** Receives the response, and refreshes the page. */
  after?: (response: T) => unknown;
  onBack?: () => void;
  onClose: () => void;
}

/** Shows the plan for an action, asks for confirmation, then executes that plan. */
export function PlanConfirm<T>(props: Props<T>) {
  const { open, phraseField } = props;
  const { planned, execute, reload } = usePlan(props);
  const [typed, setTyped] = useState('');
  const plan = loaded(planned);
  const phrase = plan && !plan.refused ? plan.phrase : '';
  const phraseLabel = props.phraseLabel ?? `Type “${phrase}” to confirm`;
  const untyped = phrase && typed.trim() !== phrase ? `${phraseLabel}.` : null;
  const [busy, failed, confirm] = useAction(async () => {
    const body = phraseField ? { ...(props.body as object), [phraseField]: typed.trim() } : props.body;
    const response = await execute<T>(body);
    await props.after?.(response);
  }, props.onClose);
  return (
    <ActionDialog
      wide
      title={props.title ?? (plan ? `${plan.title}?` : 'Review the plan')}
      verb={props.verb ?? 'Confirm'}
      danger={props.danger}
      reason={whyNot(planned, open) || props.reason || untyped}
      busy={busy}
      onAction={confirm}
      onBack={props.onBack}
      onClose={props.onClose}
    >
      {props.children}
      {!open && <PlanView planned={planned} />}
      {props.manual && planned && whyNot(planned) && (
        <Button icon="sync" onClick={reload}>
          Check again
        </Button>
      )}
      {phrase && <Field label={phraseLabel} value={typed} onInput={setTyped} autofocus />}
      <ProblemNotice problem={failed} />
    </ActionDialog>
  );
}
