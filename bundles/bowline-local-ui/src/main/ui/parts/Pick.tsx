import { useId } from 'preact/hooks';

interface Props {
  label: string;
  value: string;
  options: [string, string][];
  onPick: (value: string) => void;
}

/** A list to choose one from; each option is a value and its text. */
export function Pick({ label, value, options, onPick }: Props) {
  const id = useId();
  return (
    <span class="select">
      <label for={id}>{label}</label>
      <select id={id} value={value} onChange={(event) => onPick(event.currentTarget.value)}>
        {options.map(([key, text]) => (
          <option key={key} value={key}>
            {text}
          </option>
        ))}
      </select>
    </span>
  );
}
