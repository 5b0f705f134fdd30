import { useId } from 'preact/hooks';

interface Props {
  label: string;
  value: string;
  options: [string, string][];
  /** The text of a first option, whose value is empty. */
  all?: string;
  onPick: (value: string) => void;
}

/** A list to choose one from; each option is a value and its text. */
export function Pick({ label, value, options, all, onPick }: Props) {
  const id = useId();
  return (
    <span class="select">
      <label for={id}>{label}</label>
      <select id={id} value={value} onChange={(event) => onPick(event.currentTarget.value)}>
        {all && <option value="">{all}</option>}
        {options.map(([key, text]) => (
          <option key={key} value={key}>
            {text}
          </option>
        ))}
      </select>
    </span>
  );
}
