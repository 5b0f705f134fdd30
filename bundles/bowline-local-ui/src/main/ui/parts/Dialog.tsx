import type { ComponentChildren, ComponentProps } from 'preact';
import { useEffect, useId, useRef, useState } from 'preact/hooks';
import type { Reason } from '../api';
import { useAction } from '../hooks';
import { useStore } from '../store';
import { Button } from './Button';
import { Icon } from './Icon';
import { ProblemNotice } from './Notice';

interface Props {
  title: string;
  onClose: () => void;
  children: ComponentChildren;
  /** The buttons at the bottom; a Close button if left out. */
  actions?: ComponentChildren;
  wide?: boolean;
  /** Stays open meanwhile: a refusal must reach whoever asked. */
  busy?: boolean;
}

/** A modal dialog; the browser keeps the focus inside, and Escape closes it. */
export function Dialog({ title, onClose, children, actions, wide, busy: begun }: Props) {
  const busy = useHeld(begun);
  const id = useId();
  const box = useRef<HTMLDialogElement>(null);
  useEffect(() => {
    const dialog = box.current;
    const before = document.activeElement;
    const table = before?.closest('.scroll');
    dialog?.showModal();
    return () => {
      dialog?.close();
      if (before instanceof HTMLElement) before.focus();
      setTimeout(() => keepFocus(table), 0); // what opened it may go in the same rendering
    };
  }, []);
  return (
    <dialog
      ref={box}
      class={wide ? 'wide' : undefined}
      aria-labelledby={id}
      onKeyDown={(event) => {
        // A second Escape closes it whatever becomes of its cancel event.
        if (busy && event.key === 'Escape') event.preventDefault();
      }}
      onCancel={(event) => {
        event.preventDefault();
        if (!busy) onClose();
      }}
    >
      {/* No landmarks: a dialog may lie inside the top bar, which is one. */}
      <header role="none">
        <h2 id={id}>{title}</h2>
        <button
          type="button"
          class="icon-button"
          aria-label="Close"
          aria-disabled={busy || undefined}
          onClick={() => !busy && onClose()}
        >
          <Icon name="cross" />
        </button>
      </header>
      <div class="dialog-body">{children}</div>
      <footer role="none">{actions ?? <Button onClick={onClose}>Close</Button>}</footer>
    </dialog>
  );
}

/** Where the action has removed the button that began it, the keyboard goes on from its table or from the heading. */
function keepFocus(table: Element | null | undefined) {
  if (document.activeElement !== document.body || document.querySelector('dialog[open]')) return;
  const next = table?.isConnected ? table : document.querySelector('h1');
  if (!(next instanceof HTMLElement)) return;
  if (next !== table) next.tabIndex = -1;
  next.focus({ preventScroll: next === table });
}

/** A dialog stays open during its action, but not after the connection was lost: the host may never answer. */
function useHeld(busy = false): boolean {
  const { connected } = useStore();
  return busy && connected;
}

interface ActionProps extends Omit<Props, 'actions'> {
  /** The text of the main button. */
  verb: string;
  onAction: () => void;
  /** Why the main button is disabled. */
  reason?: Reason | string | null;
  danger?: boolean;
  /** The text of the other button, if not Cancel or Back. */
  back?: string;
  /** Goes to the previous step. Without it, the other button closes the dialog. */
  onBack?: () => void;
}

/** A dialog with a main button, and one that cancels or goes back unless the action is in progress. */
export function ActionDialog(props: ActionProps) {
  const { verb, onAction, reason, danger, busy, onBack, back = onBack ? 'Back' : 'Cancel' } = props;
  const actions = (
    <>
      <Button reason={useHeld(busy) ? 'It is under way.' : null} onClick={onBack ?? props.onClose}>
        {back}
      </Button>
      <Button kind={danger ? 'danger' : 'primary'} busy={busy} reason={reason} onClick={onAction}>
        {verb}
      </Button>
    </>
  );
  return <Dialog {...props} actions={actions} />;
}

interface ConfirmProps extends Omit<ActionProps, 'verb' | 'onAction' | 'busy' | 'onBack'> {
  action: () => Promise<unknown>;
}

/** Asks for confirmation, then runs the action; stays open with the reason if that is refused. */
export function Confirm(props: ConfirmProps) {
  const [busy, failed, confirm] = useAction(props.action, props.onClose);
  return (
    <ActionDialog {...props} verb="Confirm" busy={busy} onAction={confirm}>
      {props.children}
      <ProblemNotice problem={failed} />
    </ActionDialog>
  );
}

interface DialogButtonProps extends Omit<ComponentProps<typeof Button>, 'onClick'> {
  /** Returns the dialog, which calls `close` when it is done. */
  dialog: (close: () => void) => ComponentChildren;
}

/** A button that opens a dialog. */
export function DialogButton(props: DialogButtonProps) {
  const [open, setOpen] = useState(false);
  return (
    <>
      <Button {...props} onClick={() => setOpen(true)} />
      {open && props.dialog(() => setOpen(false))}
    </>
  );
}
