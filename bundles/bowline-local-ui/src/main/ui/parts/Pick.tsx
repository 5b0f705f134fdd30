import { useId } from 'preact/hooks';

interface Props {
  label: string;
  value: string;
  options: [string, string][];
  /** The label of an extra first option with an empty value. */
  all?: string;
  onPick: (value: string) => void;
}

/** A drop-down list. Each option is a pair of a value and its label. */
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
