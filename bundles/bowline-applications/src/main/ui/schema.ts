/** Converts a chart's JSON schema to a list of inputs, and the user's edits to Helm values. */
import type { ValuesForm } from 'rest';

/** Limits the form for a schema whose references expand exponentially. Further objects are edited as JSON. */
const MAX_NODES = 5000;

type Values = Record<string, unknown>;

interface Schema {
  $ref?: string;
  allOf?: Schema[];
  type?: string | string[];
  title?: string;
  description?: string;
  default?: unknown;
  enum?: unknown[];
  format?: string;
  minLength?: number;
  properties?: Record<string, Schema>;
  required?: string[];
  /** Marks a schema that was derived from a value. */
  derived?: boolean;
}

export interface Input {
  path: string[];
  pointer: string;
  label: string;
  description: string;
  /** The title of the top-level object that contains the input; empty if there is none. */
  group: string;
  kind: 'secret' | 'text' | 'multiline' | 'boolean' | 'choice' | 'integer' | 'number' | 'json';
  choices: unknown[];
  /** Whether the chart needs a value and has no usable default, so that the user must enter one. */
  required: boolean;
  /** The text before any edit: the application's value, or else the chart's default. */
  initial: string;
  /** The text of the chart's default. */
  fallback: string;
  /** Whether the application overrides the default. */
  overridden: boolean;
  /** Whether the chart's schema describes the value. */
  declared: boolean;
}

/** The text of each edited input, by JSON pointer. */
export type Edits = Record<string, string>;

const isObject = (value: unknown): value is Values => typeof value === 'object' && !!value && !Array.isArray(value);
const child = (value: unknown, key: string) => (isObject(value) && Object.hasOwn(value, key) ? value[key] : undefined);
const lookup = (root: unknown, path: string[]) => path.reduce(child, root);
export const pathOf = (pointer: string) =>
  pointer
    .split('/')
    .slice(1)
    .map((key) => key.replace(/~1/g, '/').replace(/~0/g, '~'));

export function inputsOf(form: ValuesForm): Input[] {
  const [root, defaults, values] = [form.schema, form.defaults, form.values].map((json) => JSON.parse(json || '{}'));
  const inputs: Input[] = [];
  let nodes = 0;
  /** Merges local references and `allOf` into one schema. `seen` collects the references, so that cycles end. */
  const resolve = (schema: Schema, seen: string[]): Schema => {
    const parts = [...(schema?.allOf ?? [])];
    if (schema?.$ref?.startsWith('#/') && !seen.includes(schema.$ref)) {
      seen.push(schema.$ref);
      parts.push(lookup(root, pathOf(schema.$ref)) ?? {});
    }
    return parts
      .map((part) => resolve(part, seen))
      .reduce(
        (own, part) => ({
          ...part,
          ...own,
          properties: { ...part.properties, ...own.properties },
          required: [...(part.required ?? []), ...(own.required ?? [])],
        }),
        schema ?? {},
      );
  };
  const visit = (node: Schema, path: string[], group: string, required: boolean, parents: string[]) => {
    const seen = [...parents];
    const schema = resolve(node, seen);
    const properties = Object.entries(schema.properties ?? {});
    if (properties.length > 0 && nodes++ < MAX_NODES) {
      const title = path.length === 1 ? schema.title || path[0] : group;
      // The properties of an optional object are required only if the object exists.
      const applies = required || isObject(lookup(values, path) ?? lookup(defaults, path));
      // Many schemas cover only a few of the chart's values. Those with a value or a default get an input too.
      const known = schemaOf(lookup(values, path), lookup(defaults, path)).properties ?? {};
      const undeclared = Object.entries(known).filter(([key]) => !Object.hasOwn(schema.properties ?? {}, key));
      [...properties, ...undeclared].forEach(([key, property]) =>
        visit(property, [...path, key], title, applies && !!schema.required?.includes?.(key), seen),
      );
    } else if (path.length > 0) {
      const pointer = path.map((key) => `/${key.replace(/~/g, '~0').replace(/\//g, '~1')}`).join('');
      const [own, fallback] = [lookup(values, path), lookup(defaults, path)];
      const secret = form.secrets.includes(pointer) && canBePassword(schema, own ?? fallback);
      const kind = secret ? 'secret' : kindOf(schema, own ?? fallback);
      const text = (value: unknown) =>
        value == null
          ? ''
          : ['secret', 'text', 'multiline'].includes(kind)
            ? String(value)
            : JSON.stringify(value, null, kind === 'json' ? 2 : 0);
      const [label, description] = [schema.title || path.join('.'), schema.description ?? ''];
      const choices = schema.enum ?? [];
      const unusable = fallback == null || (fallback === '' && Boolean(schema.minLength));
      const needed = required && unusable && !form.generated.includes(pointer);
      const state = {
        initial: text(own ?? fallback),
        fallback: text(fallback ?? schema.default),
        overridden: own !== undefined,
        declared: !schema.derived,
      };
      inputs.push({ path, pointer, label, description, group, kind, choices, required: needed, ...state });
    }
  };
  visit(root, [], '', true, []);
  if (inputs.length === 0) visit(schemaOf(defaults), [], '', true, []);
  return inputs;
}

/** Most public charts have no schema. Their default values still show which values there are. */
function schemaOf(...samples: unknown[]): Schema {
  const objects = samples.filter(isObject);
  const keys = Array.from(new Set(objects.flatMap((one) => Object.keys(one))));
  const property = (key: string) => schemaOf(...objects.map((one) => child(one, key)));
  return { derived: true, properties: Object.fromEntries(keys.map((key) => [key, property(key)])) };
}

/** A value whose default is null is listed as secret by its name alone, and may turn out to be a list or a switch. */
const canBePassword = (schema: Schema, value: unknown) =>
  [value == null ? (schema.type ?? 'string') : typeof value].flat().some((type) => /string|number|integer/.test(type));

function kindOf(schema: Schema, value: unknown): Input['kind'] {
  const types = [schema.type ?? typeof value].flat().filter((type) => type !== 'null');
  const type = types.length === 1 ? types[0] : 'json';
  if (Array.isArray(schema.enum)) return 'choice';
  if (type === 'boolean') return 'boolean';
  if (type === 'string')
    return /multiline|textarea/.test(schema.format ?? '') || String(value).includes('\n') ? 'multiline' : 'text';
  return type === 'integer' || type === 'number' ? type : 'json';
}

/** Returns the value for an input's text, or an error message. A null value restores the chart's default. */
export function parse({ kind }: Input, text: string): { value?: unknown; error?: string } {
  if (kind === 'secret' || kind === 'text' || kind === 'multiline') return { value: text };
  if (text.trim() === '') return { value: null };
  if (kind === 'integer')
    return Number.isSafeInteger(Number(text)) ? { value: Number(text) } : { error: 'Enter a whole number.' };
  if (kind === 'number') return Number.isFinite(Number(text)) ? { value: Number(text) } : { error: 'Enter a number.' };
  try {
    return { value: JSON.parse(text) };
  } catch {
    return { error: 'Enter JSON, such as ["a", "b"], {"key": 1} or "text".' };
  }
}

/** An empty secret input keeps the secret. */
export const isChanged = (input: Input, edits: Edits) =>
  input.pointer in edits && edits[input.pointer] !== (input.kind === 'secret' ? '' : input.initial);

/**
 * Returns the changed values.
 *
 * @param base the current values, for a complete result; without them, the result is a patch in which null removes
 */
export function valuesOf(inputs: Input[], edits: Edits, base?: Values): Values {
  const put = (into: unknown, [key, ...rest]: string[], value: unknown): Values => {
    const result = {
      ...(isObject(into) ? into : {}),
      [key]: rest.length > 0 ? put(child(into, key), rest, value) : value,
    };
    if (base && result[key] === null) delete result[key];
    return result;
  };
  return inputs
    .filter((input) => isChanged(input, edits))
    .reduce((values, input) => {
      const { value } = parse(input, edits[input.pointer]);
      if (value === null && !input.overridden) return values;
      return put(
        values,
        input.path,
        base
          ? value
          : withRemovals(input.kind === 'json' && input.overridden ? JSON.parse(input.initial || 'null') : null, value),
      );
    }, base ?? {});
}

/** A patch is merged into the current values, so it needs a null for each key that the user deleted from an object. */
function withRemovals(before: unknown, after: unknown): unknown {
  if (!isObject(before) || !isObject(after)) return after;
  const keys = Object.keys({ ...before, ...after });
  return Object.fromEntries(keys.map((key) => [key, withRemovals(child(before, key), child(after, key) ?? null)]));
}

/** Writes objects in block style, and everything else as JSON, which is valid YAML. */
export function toYaml(values: Values, indent = ''): string {
  return Object.entries(values)
    .map(([key, value]) => {
      const plain = /^[a-z][\w-]*$/i.test(key) && !/^(y|n|yes|no|on|off|true|false|null)$/i.test(key);
      const nested = isObject(value) && toYaml(value, `${indent}  `);
      return `${indent}${plain ? key : JSON.stringify(key)}:${nested ? `\n${nested}` : ` ${JSON.stringify(value)}\n`}`;
    })
    .join('');
}
