import type { FieldChange, Scope } from '../../config';
import { Chip } from '../../parts/Chip';
import { Icon } from '../../parts/Icon';

export function ScopeChip({ scope }: { scope: Scope }) {
  return scope === 'site' ? (
    <Chip tone="accent" icon="hosts" text="Whole site" />
  ) : (
    <Chip tone="calm" icon="box" text="Only this host" />
  );
}

/** Lists values, one per line. Long values are abbreviated and can be expanded. */
export function Texts({ values }: { values: string[] }) {
  return (
    <span class="texts">
      {values.map((value) => {
        const brief = short(value);
        return brief === value ? (
          <span>{value}</span>
        ) : (
          <details>
            <summary>{brief}</summary>
            <pre>{value}</pre>
          </details>
        );
      })}
    </span>
  );
}

const MAX_LENGTH = 60;
const SUFFIX_LENGTH = 10; // the number of trailing characters that identify a key or certificate

function short(value: string): string {
  const ends = Array.from(value.matchAll(/(\S+)\s+-----END CERTIFICATE-----/g));
  if (ends.length > 0) {
    return ends.map((found) => `certificate …${found[1].slice(-SUFFIX_LENGTH)}`).join(', ');
  }
  const key = /^((?:ssh|ecdsa|sk)-\S+)\s+(\S+)(.*)$/.exec(value);
  if (key) return `${key[1]} …${key[2].slice(-SUFFIX_LENGTH)}${key[3]}`;
  const [first, ...more] = value.split('\n');
  const cut = first.length > MAX_LENGTH ? `${first.slice(0, MAX_LENGTH)}…` : first;
  return more.length > 0 ? `${cut} (${more.length + 1} lines)` : cut;
}

/** Shows the old and new value of each changed field. */
export function Differences({ fields }: { fields: FieldChange[] }) {
  return (
    <ul class="differences">
      {fields.map((field) => (
        <li>
          <strong>{field.name}</strong>
          <del>{field.from.length ? <Texts values={field.from} /> : 'default'}</del>
          <Icon name="arrow" />
          <ins>{field.to.length ? <Texts values={field.to} /> : 'default'}</ins>
        </li>
      ))}
    </ul>
  );
}
