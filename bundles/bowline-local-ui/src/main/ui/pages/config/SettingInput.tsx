import { useId } from 'preact/hooks';
import type { SettingField } from '../../config';
import { Button } from '../../parts/Button';

interface Props {
  field: SettingField;
  /** The current values. */
  values: string[];
  /** The entered values, or undefined if the field has not been edited. */
  draft: string[] | undefined;
  /** Called with undefined to leave the field unchanged. */
  onInput: (values: string[] | undefined) => void;
}

const LONG = 1000; // fields that allow more characters than this use a text area

/** Renders the input that matches the field's Metatype definition. */
export function SettingInput(props: Props) {
  const id = useId();
  const { field, values, draft, onInput } = props;
  if (field.fixed) {
    return (
      <div class="field fixed">
        <span class="label">{field.name}</span>
        <span>{values.join(', ') || 'none'}</span>
        <p class="hint">{field.fixed}</p>
      </div>
    );
  }
  return (
    <div class="field">
      <label for={id}>{field.name}</label>
      {field.type === 'secret' ? (
        <Secret id={id} values={values} draft={draft} onInput={onInput} />
      ) : (
        <Open id={id} field={field} values={draft ?? values} onInput={onInput} />
      )}
      <p class="hint" id={`${id}-hint`}>
        {field.help} {field.many && 'Enter one per line.'}
      </p>
    </div>
  );
}

interface OpenProps {
  id: string;
  field: SettingField;
  values: string[];
  onInput: (values: string[]) => void;
}

function Open({ id, field, values, onInput }: OpenProps) {
  const common = { id, 'aria-describedby': `${id}-hint`, spellcheck: false };
  const text = values.join('\n');
  const enter = (value: string) => onInput(field.many ? value.split('\n') : [value]);
  if (field.options.length > 0) {
    return (
      <select {...common} value={text} onChange={(event) => enter(event.currentTarget.value)}>
        {field.options.map((option) => (
          <option key={option.value} value={option.value}>
            {option.name}
          </option>
        ))}
      </select>
    );
  }
  if (field.many || (field.type === 'text' && (field.max ?? 0) > LONG)) {
    return (
      <textarea
        {...common}
        rows={field.many ? 3 : 8}
        value={text}
        onInput={(event) => enter(event.currentTarget.value)}
      />
    );
  }
  return (
    <input
      {...common}
      type={field.type === 'number' ? 'number' : 'text'}
      min={field.min ?? undefined}
      max={field.type === 'number' ? (field.max ?? undefined) : undefined}
      value={text}
      onInput={(event) => enter(event.currentTarget.value)}
    />
  );
}

type SecretProps = Omit<Props, 'field'> & { id: string };

/** Treats an empty input as unchanged, so that clearing the field does not remove the secret. */
const typed = (text: string) => (text === '' ? undefined : [text]);

/** The input for a secret. The stored value is never shown, and is kept until it is replaced or removed. */
function Secret({ id, values, draft, onInput }: SecretProps) {
  const set = values.length > 0;
  const removed = set && draft?.length === 0;
  return (
    <span class="secret">
      <input
        id={id}
        type="password"
        autocomplete="new-password"
        placeholder={removed ? 'Will be removed' : set ? 'Leave blank to keep' : 'Not set'}
        value={draft?.[0] ?? ''}
        aria-describedby={`${id}-hint`}
        onInput={(event) => onInput(typed(event.currentTarget.value))}
      />
      {set && !removed && (
        <Button kind="quiet" onClick={() => onInput([])}>
          Remove
        </Button>
      )}
    </span>
  );
}
