import type { ComponentChildren } from 'preact';
import { useId } from 'preact/hooks';
import type { Reason } from '../api';
import { sentence } from '../format';
import { Icon, type IconName } from './Icon';

interface Props {
  children: ComponentChildren;
  onClick: () => void;
  kind?: 'primary' | 'plain' | 'danger' | 'quiet';
  icon?: IconName;
  /** Why the button is disabled. Shown on focus and hover, or as a note below the button. */
  reason?: Reason | string | null;
  reasonAs?: 'note' | 'tip';
  busy?: boolean;
  /** The accessible name, for a button whose text alone is ambiguous. */
  label?: string;
  submit?: boolean;
}

export const because = (reason: Reason | string) =>
  typeof reason === 'string'
    ? reason
    : [reason.title, reason.detail, reason.fix].map(sentence).join(' ').trim();

/**
 * A button that stays focusable when disabled and explains why it is unavailable. The second click of a double-click is
 * ignored, because the first may have put another button in the same place.
 */
export function Button(props: Props) {
  const id = useId();
  const { reason, busy, kind = 'plain', reasonAs = 'tip' } = props;
  const disabled = Boolean(reason) || Boolean(busy);
  return (
    // Always render the wrapper: the button would lose focus if its parent element changed.
    <span class={reason ? `reasoned ${reasonAs}` : 'possible'}>
      <button
        type={props.submit ? 'submit' : 'button'}
        class={`button ${kind}`}
        aria-label={props.label}
        aria-disabled={disabled || undefined}
        aria-describedby={reason ? id : undefined}
        onClick={(event) => {
          if (disabled || event.detail > 1) event.preventDefault();
          else if (!props.submit) props.onClick();
        }}
      >
        {busy ? <Icon name="sync" spin /> : props.icon && <Icon name={props.icon} />}
        {props.children}
      </button>
      {reason && (
        <span id={id} class="why" role={reasonAs === 'tip' ? 'tooltip' : undefined}>
          {because(reason)}
        </span>
      )}
    </span>
  );
}
