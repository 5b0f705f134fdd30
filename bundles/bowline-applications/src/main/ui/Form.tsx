import { Choice, Field, many, sentence, useState } from 'bowline';
import type { ValuesForm } from 'rest';
import { isChanged, parse, pathOf, type Edits, type Input } from './schema';

/** A longer form shows the required and the changed inputs, and those of a short schema. A search finds the rest. */
const SHORT_FORM = 12;
const MAX_RESULTS = 20;
const MAX_EXAMPLES = 6;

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
  const controls = (shown: Input[]) => shown.map((one) => <Control key={one.pointer} input={one} state={state} />);
  if (inputs.length <= SHORT_FORM) return <>{controls(inputs)}</>;

  const words = search.toLowerCase().split(/\s+/).filter(Boolean);
  const isSet = (one: Input) => one.overridden || one.pointer in state.edits || state.generate.includes(one.pointer);
  const shortSchema = inputs.filter((one) => one.declared).length <= SHORT_FORM;
  const optional = inputs.filter((one) => !one.required && (isSet(one) || (shortSchema && one.declared)));
  const essential = [...inputs.filter((one) => one.required), ...optional];
  const found = words.length > 0 ? matching(inputs, words) : null;
  const topics = Array.from(new Set(inputs.map((one) => one.path[0]))).slice(0, MAX_EXAMPLES);
  const hint = found
    ? `${many(found.length, 'value')} found.${found.length > MAX_RESULTS ? ` The first ${MAX_RESULTS} are shown.` : ''}`
    : `The chart has ${many(inputs.length, 'value')}, such as ${topics.join(', ')}.`;
  return (
    <>
      <Field label="Search the values" value={search} onInput={setSearch} hint={hint} />
      {!found && essential.length === 0 && <p>No value is required. The chart’s defaults apply.</p>}
      {controls(found?.slice(0, MAX_RESULTS) ?? essential)}
    </>
  );
}

/** A match in the name counts for more than one in the description, and a general value comes before a detail. */
function matching(inputs: Input[], words: string[]) {
  const has = (text: string) => words.every((word) => text.toLowerCase().includes(word));
  const name = (one: Input) => `${one.path.join('.')} ${one.label}`;
  const rank = (one: Input) => (has(name(one)) ? 0 : 100) + one.path.length;
  return inputs.filter((one) => has(`${name(one)} ${one.group} ${one.description}`)).sort((a, b) => rank(a) - rank(b));
}

function secretState({ initial, overridden, pointer, description }: Input, form: ValuesForm) {
  if (overridden && initial) return 'Set. Leave empty to keep it.';
  if (form.generated.includes(pointer)) return /generate/i.test(description) ? '' : 'Leave empty to generate it.';
  return initial ? 'Not set. Leave empty to use the chart’s default.' : 'Not set.';
}

function Control({ input, state }: { input: Input; state: FormState }) {
  const { pointer, kind, initial, fallback } = input;
  const name = input.path.join('.');
  const secret = kind === 'secret';
  const automatic = !initial && state.form.generated.includes(pointer);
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
      {kind === 'boolean' ? (
        <>
          <Checkbox label={label} checked={(value || fallback) === 'true'} onChange={(on) => edit(String(on))} />
          <p class="hint">{hint}</p>
        </>
      ) : kind === 'choice' ? (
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
      {secret && !value && !automatic && <Generate pointer={pointer} state={state} />}
    </div>
  );
}

export function Generate({ pointer, state: { generate, setGenerate } }: { pointer: string; state: FormState }) {
  const choose = (on: boolean) => setGenerate(on ? [...generate, pointer] : generate.filter((one) => one !== pointer));
  const label = `Generate a new value for ${pathOf(pointer).join('.')}`;
  return <Checkbox label={label} checked={generate.includes(pointer)} onChange={choose} />;
}

export function Checkbox(props: { label: string; checked: boolean; onChange: (checked: boolean) => void }) {
  const { label, checked, onChange } = props;
  return (
    <label class="option" style={{ fontWeight: 400 }}>
      <input type="checkbox" checked={checked} onChange={(event) => onChange(event.currentTarget.checked)} />
      {label}
    </label>
  );
}
