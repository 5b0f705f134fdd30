import { useState } from 'preact/hooks';
import { many, sentence } from '../../format';
import { Chip, Why, type Tone } from '../../parts/Chip';
import { Disclose } from '../../parts/Disclose';
import { Table } from '../../parts/Table';
import type { BundleRow, ComponentRow } from '../../updates';

const COLUMNS = ['ID', 'Name', 'Version', 'State', 'Components'];

export function BundleTable({ bundles }: { bundles: BundleRow[] }) {
  return (
    <Table label="OSGi bundles" class="osgi" columns={COLUMNS}>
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

/** Whether an OSGi bundle has a problem. Platform fragments always stay resolved, but Bowline's modules must run. */
export const hasProblem = (bundle: BundleRow) =>
  (bundle.ours ? !RUNS.includes(bundle.state) : bundle.state === 'installed') ||
  bundle.components.some(isDown);

const isDown = (component: ComponentRow) =>
  component.state !== 'active' && component.state !== 'satisfied';

function BundleState({ bundle }: { bundle: BundleRow }) {
  const { state, ours } = bundle;
  if (state === 'active') return <Chip tone="good" icon="check" text="active" />;
  if (state === 'starting') {
    return (
      <StateWithReason tone="calm" text={state} reason="Starts when one of its classes is first used." fix="" />
    );
  }
  if (state === 'resolved' && !ours) {
    return (
      <StateWithReason tone="calm" text={state} reason="Either an OSGi fragment or not started." fix="" />
    );
  }
  return (
    <StateWithReason
      tone="bad"
      text={state}
      reason={
        state === 'installed'
          ? 'A required package or service is missing.'
          : 'The module is not running.'
      }
      fix="If a release caused this, roll it back. Otherwise, check the host’s log."
    />
  );
}

function StateWithReason(props: { tone: Tone; text: string; reason: string; fix: string }) {
  const { tone, text, reason, fix } = props;
  return (
    <span class="cell">
      <Chip tone={tone} icon={tone === 'calm' ? undefined : 'alert'} text={text} />
      <Why cell={{ reason, fix }} />
    </span>
  );
}

/** Lists the components that are not running. The other components are shown on demand. */
function Components({ bundle }: { bundle: BundleRow }) {
  const [open, setOpen] = useState(false);
  const { components } = bundle;
  if (components.length === 0) return <small>none</small>;
  const wrong = components.filter(isDown);
  const shown = open ? components : wrong;
  return (
    <>
      <span class="components-head">
        {wrong.length === 0 ? (
          <Chip tone="good" icon="check" text={many(components.length, 'component')} />
        ) : (
          <Chip tone="bad" icon="alert" text={`${wrong.length} of ${components.length} not running`} />
        )}
        <Disclose
          open={open}
          onToggle={setOpen}
          label={`${open ? 'Hide' : 'Show'} all components of ${bundle.symbolicName}`}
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
  unsatisfied: 'The component starts automatically when its dependencies are available.',
  failed: 'Check the host’s log. If a release caused this, roll it back.',
  disabled: 'The component has not been enabled.',
};

function Component({ component, prefix }: { component: ComponentRow; prefix: string }) {
  const { name, state, reason } = component;
  return (
    <li>
      <span title={name}>{name.startsWith(prefix) ? name.slice(prefix.length) : name}</span>{' '}
      <Chip tone={TONES[state]} text={state} />
      {isDown(component) && <Why cell={{ reason: sentence(reason), fix: FIXES[state] ?? '' }} />}
    </li>
  );
}
