import { useState } from 'preact/hooks';
import { many, sentence } from '../../format';
import { Chip, Why, type Tone } from '../../parts/Chip';
import { Disclose } from '../../parts/Disclose';
import { Table } from '../../parts/Table';
import type { BundleRow, ComponentRow } from '../../updates';

const COLUMNS = ['Id', 'Bundle', 'Version', 'State', 'Components'];

export function BundleTable({ bundles }: { bundles: BundleRow[] }) {
  return (
    <Table label="Bundles" class="osgi" columns={COLUMNS}>
      {bundles.map((bundle) => (
        <Row key={bundle.id} bundle={bundle} />
      ))}
    </Table>
  );
}

function Row({ bundle }: { bundle: BundleRow }) {
  return (
    <tr>
      <td class="number">{bundle.id}</td>
      <th scope="row" class="bundle-name">
        {bundle.symbolicName}
      </th>
      <td class="number">{bundle.version}</td>
      <td>
        <BundleState bundle={bundle} />
      </td>
      <td>
        <Components bundle={bundle} />
      </td>
    </tr>
  );
}

const RUNS = ['active', 'starting'];

/** Fragments of the platform stay resolved for good; ours are none. */
export const ill = (bundle: BundleRow) =>
  (bundle.ours ? !RUNS.includes(bundle.state) : bundle.state === 'installed') ||
  bundle.components.some(amiss);

const amiss = (component: ComponentRow) =>
  component.state !== 'active' && component.state !== 'satisfied';

function BundleState({ bundle }: { bundle: BundleRow }) {
  const { state, ours } = bundle;
  if (state === 'active') return <Chip tone="good" icon="check" text="active" />;
  if (state === 'starting') {
    return (
      <Told tone="calm" text={state} reason="It starts when one of its classes is needed." fix="" />
    );
  }
  if (state === 'resolved' && !ours) {
    return (
      <Told tone="calm" text={state} reason="A part of another bundle, or not started." fix="" />
    );
  }
  return (
    <Told
      tone="bad"
      text={state}
      reason={
        state === 'installed'
          ? 'A package or service that it needs is not there.'
          : 'It does not run.'
      }
      fix="Roll back if it came with a release; else look at the log of the host."
    />
  );
}

function Told(props: { tone: Tone; text: string; reason: string; fix: string }) {
  const { tone, text, reason, fix } = props;
  return (
    <span class="cell">
      <Chip tone={tone} icon={tone === 'calm' ? undefined : 'alert'} text={text} />
      <Why cell={{ reason, fix }} />
    </span>
  );
}

/** Shows components that do not run at once, the others on demand. */
function Components({ bundle }: { bundle: BundleRow }) {
  const [open, setOpen] = useState(false);
  const { components } = bundle;
  if (components.length === 0) return <small>none</small>;
  const wrong = components.filter(amiss);
  const shown = open ? components : wrong;
  return (
    <>
      <span class="components-head">
        {wrong.length === 0 ? (
          <Chip tone="good" icon="check" text={many(components.length, 'component')} />
        ) : (
          <Chip tone="bad" icon="alert" text={`${wrong.length} of ${components.length} amiss`} />
        )}
        <Disclose
          open={open}
          onTurn={setOpen}
          label={`All components of ${bundle.symbolicName}`}
        >
          {open ? 'Hide' : 'Show'}
        </Disclose>
      </span>
      {shown.length > 0 && (
        <ul class="components">
          {shown.map((component) => (
            <Component component={component} prefix={`${bundle.symbolicName}.`} />
          ))}
        </ul>
      )}
    </>
  );
}

const TONES: Record<ComponentRow['state'], Tone> = {
  active: 'good',
  satisfied: 'good',
  unsatisfied: 'warn',
  failed: 'bad',
  disabled: 'calm',
};

const FIXES: Partial<Record<ComponentRow['state'], string>> = {
  unsatisfied: 'It starts by itself once that is there.',
  failed: 'Look at the log of the host; roll back if it came with a release.',
  disabled: 'Nothing enables it.',
};

function Component({ component, prefix }: { component: ComponentRow; prefix: string }) {
  const { name, state, reason } = component;
  return (
    <li>
      <span title={name}>{name.startsWith(prefix) ? name.slice(prefix.length) : name}</span>{' '}
      <Chip tone={TONES[state]} text={state} />
      {amiss(component) && <Why cell={{ reason: sentence(reason), fix: FIXES[state] ?? '' }} />}
    </li>
  );
}
