import type { ComponentChildren } from 'preact';
import { Icon } from './Icon';

interface Props {
  open: boolean;
  onToggle: (open: boolean) => void;
  label: string;
  children: ComponentChildren;
}

/** A button that expands and collapses details. */
export function Disclose({ open, onToggle, label, children }: Props) {
  return (
    <button
      type="button"
      class="disclose"
      aria-expanded={open}
      aria-label={label}
      onClick={() => onToggle(!open)}
    >
      <Icon name="chevron" />
      {children}
    </button>
  );
}
