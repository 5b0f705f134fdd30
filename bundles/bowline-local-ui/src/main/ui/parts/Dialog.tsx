import type { ComponentChildren } from 'preact';
import { useEffect, useId, useRef } from 'preact/hooks';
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

interface BackProps {
  busy: boolean;
  onClick: () => void;
  children: ComponentChildren;
}

/** A dialog stays open during its action, but not after the connection was lost: the host may never answer. */
function useHeld(busy = false): boolean {
  const { connected } = useStore();
  return busy && connected;
}

/** Closes a dialog, or goes a step back in it, unless its action is in progress. */
export function Back({ busy, onClick, children }: BackProps) {
  return (
    <Button reason={useHeld(busy) ? 'It is under way.' : null} reasonAs="tip" onClick={onClick}>
      {children}
    </Button>
  );
}

interface ConfirmProps {
  title: string;
  /** What the action does to what, in full sentences. */
  children: ComponentChildren;
  danger?: boolean;
  /** Why it cannot be confirmed. */
  reason?: Reason | string | null;
  wide?: boolean;
  /** On the button that leaves all as it is, where Cancel could be mistaken for the action. */
  back?: string;
  action: () => Promise<unknown>;
  onClose: () => void;
}

/** Asks for confirmation, then runs the action; stays open with the reason if that is refused. */
export function Confirm(props: ConfirmProps) {
  const { title, children, danger, reason, wide, back = 'Cancel', action, onClose } = props;
  const [busy, failed, confirm] = useAction(action, onClose);
  return (
    <Dialog
      title={title}
      onClose={onClose}
      busy={busy}
      wide={wide}
      actions={
        <>
          <Back busy={busy} onClick={onClose}>
            {back}
          </Back>
          <Button
            kind={danger ? 'danger' : 'primary'}
            busy={busy}
            reason={reason}
            reasonAs="tip"
            onClick={confirm}
          >
            Confirm
          </Button>
        </>
      }
    >
      {children}
      <ProblemNotice problem={failed} />
    </Dialog>
  );
}
