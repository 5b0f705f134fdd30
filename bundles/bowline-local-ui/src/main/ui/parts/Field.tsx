import type { ComponentChildren } from 'preact';
import { useId } from 'preact/hooks';

interface Props {
  label: string;
  value: string;
  onInput: (value: string) => void;
  /** If set, the field is a text area with this many lines. */
  rows?: number;
  type?: 'text' | 'password';
  autocomplete?: 'username' | 'current-password' | 'new-password' | 'one-time-code';
  hint?: ComponentChildren;
  autofocus?: boolean;
}

interface ChoiceProps {
  label: string;
  value: string;
  /** The label for each value. */
  options: Record<string, string>;
  onPick: (value: string) => void;
  hint?: ComponentChildren;
}

type Control = (attributes: { id: string; 'aria-describedby'?: string }) => ComponentChildren;

function Labelled({ label, hint, control }: { label: string; hint: ComponentChildren; control: Control }) {
  const id = useId();
  return (
    <div class="field">
      <label for={id}>{label}</label>
      {control({ id, 'aria-describedby': hint ? `${id}-hint` : undefined })}
      {hint && (
        <p class="hint" id={`${id}-hint`}>
          {hint}
        </p>
      )}
    </div>
  );
}

export function Choice({ label, value, options, onPick, hint }: ChoiceProps) {
  const control: Control = (attributes) => (
    <select {...attributes} value={value} onChange={(event) => onPick(event.currentTarget.value)}>
      {Object.entries(options).map(([key, text]) => (
        <option key={key} value={key}>
          {text}
        </option>
      ))}
    </select>
  );
  return <Labelled label={label} hint={hint} control={control} />;
}

export function Field({ label, hint, value, onInput, rows, type = 'text', autocomplete, autofocus }: Props) {
  const input = (event: { currentTarget: { value: string } }) => onInput(event.currentTarget.value);
  const common = { value, autofocus, spellcheck: false, autocapitalize: 'none', onInput: input } as const;
  const control: Control = (attributes) =>
    rows ? (
      <textarea {...attributes} {...common} rows={rows} autocomplete="off" />
    ) : (
      <input {...attributes} {...common} type={type} autocomplete={autocomplete} />
    );
  return <Labelled label={label} hint={hint} control={control} />;
}
