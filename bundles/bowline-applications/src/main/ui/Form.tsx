import { Choice, Field, many, sentence, useState } from 'bowline';
import type { ValuesForm } from 'rest';
import { isChanged, parse, pathOf, type Edits, type Input } from './schema';

/** A form with more inputs than this has a search field, and its groups start collapsed. */
const SHORT_FORM = 20;

export interface FormState {
  form: ValuesForm;
  edits: Edits;
  setEdits: (edits: Edits) => void;
  /** JSON pointers to the secrets that the user wants to generate. */
  generate: string[];
  setGenerate: (pointers: string[]) => void;
}

export function Form({ inputs, state }: { inputs: Input[]; state: FormState }) {
  const [search, setSearch] = useState('');
  const wanted = search.trim().toLowerCase();
  const found = inputs.filter((one) =>
    `${one.path.join('.')} ${one.label} ${one.description}`.toLowerCase().includes(wanted),
  );
  const groups = Array.from(new Set(found.map((one) => one.group))).filter(Boolean);
  const inGroup = (group: string) => found.filter((one) => one.group === group);
  const short = found.length <= SHORT_FORM;
  return (
    <>
      {inputs.length > SHORT_FORM && (
        <Field label="Search the values" value={search} onInput={setSearch} hint={many(found.length, 'value')} />
      )}
      {inGroup('').map((input) => (
        <Control key={input.pointer} input={input} state={state} />
      ))}
      {groups.map((title) => (
        <Group key={`${title} ${short}`} title={title} inputs={inGroup(title)} state={state} short={short} />
      ))}
    </>
  );
}

/** Renders its inputs only while it is open, which keeps typing fast in a form with hundreds of values. */
function Group({ title, inputs, state, short }: { title: string; inputs: Input[]; state: FormState; short: boolean }) {
  const changed = inputs.filter((one) => isChanged(one, state.edits)).length;
  const [open, setOpen] = useState(short || changed > 0 || inputs.some((one) => one.required && !one.initial));
  return (
    <details open={open} onToggle={(event) => setOpen(event.currentTarget.open)}>
      <summary style={{ cursor: 'pointer' }}>
        <b>{title}</b> <span class="count">{changed > 0 && `${changed} changed`}</span>
      </summary>
      <div class="fields" style={{ margin: '10px 0 0 4px', paddingLeft: '14px', borderLeft: '2px solid var(--line)' }}>
        {open && inputs.map((input) => <Control key={input.pointer} input={input} state={state} />)}
      </div>
    </details>
  );
}

function secretState({ initial, overridden, pointer }: Input, form: ValuesForm) {
  if (overridden && initial) return 'Set. Leave empty to keep it.';
  if (form.generated.includes(pointer)) return 'Not set. Leave empty to generate it.';
  return initial ? 'Not set. Leave empty to use the chart’s default.' : 'Not set.';
}

function Control({ input, state }: { input: Input; state: FormState }) {
  const { pointer, kind, initial, fallback } = input;
  const name = input.path.join('.');
  const secret = kind === 'secret';
  const value = state.edits[pointer] ?? (secret ? '' : initial);
  const edit = (text: string) => state.setEdits({ ...state.edits, [pointer]: text });
  const error = isChanged(input, state.edits) && parse(input, value).error;
  const label = input.required ? `${input.label} (required)` : input.label;
  const note = secret
    ? secretState(input, state.form)
    : fallback && fallback !== value && fallback.length < 60 && `Default: ${fallback}.`;
  const hint = error ? (
    <span class="hint bad" role="alert">
      {error}
    </span>
  ) : (
    <>
      {sentence(input.description)} {kind === 'json' && 'In JSON.'} {note} {name !== input.label && <code>{name}</code>}
    </>
  );
  const choices = input.choices.map((choice) => [
    JSON.stringify(choice),
    typeof choice === 'string' ? choice : JSON.stringify(choice),
  ]);
  const rows = kind === 'json' || kind === 'multiline' ? Math.min(8, value.split('\n').length + 1) : undefined;
  return (
    <div class="field" data-value={name} style={{ overflowWrap: 'anywhere' }}>
      {kind === 'choice' ? (
        <Choice
          label={label}
          hint={hint}
          value={value}
          onPick={edit}
          options={{ [initial]: initial || 'Not set', ...Object.fromEntries(choices) }}
        />
      ) : (
        <Field
          label={label}
          hint={hint}
          value={value}
          onInput={edit}
          rows={rows}
          {...(secret && { type: 'password', autocomplete: 'new-password' })}
        />
      )}
      {secret && !value && <Generate pointer={pointer} state={state} />}
    </div>
  );
}

export function Generate({ pointer, state: { generate, setGenerate } }: { pointer: string; state: FormState }) {
  const checked = generate.includes(pointer);
  const toggle = () => setGenerate(checked ? generate.filter((one) => one !== pointer) : [...generate, pointer]);
  return (
    <label class="option" style={{ fontWeight: 400 }}>
      <input type="checkbox" checked={checked} onChange={toggle} /> Generate a new value for {pathOf(pointer).join('.')}
    </label>
  );
}
