import { useState } from 'preact/hooks';
import { many } from '../../format';
import { useAction, useGet } from '../../hooks';
import { Button } from '../../parts/Button';
import { Field } from '../../parts/Field';
import { Icon } from '../../parts/Icon';
import { ProblemNotice } from '../../parts/Notice';
import { Pick } from '../../parts/Pick';
import { self, useStore } from '../../store';
import type { BundleRow, Inventory } from '../../updates';
import { BundleTable, ill } from './BundleTable';

type Which = 'ours' | 'ill' | 'all';

const WHICH: [Which, string][] = [
  ['ours', 'Bowline and plug-ins'],
  ['ill', 'What does not run'],
  ['all', 'All bundles'],
];

/** Every OSGi bundle of a host with its Declarative Services components. */
export function Bundles() {
  const state = useStore();
  const [host, setHost] = useState(self(state)?.id ?? '');
  const [which, setWhich] = useState<Which>('ours');
  const [words, setWords] = useState('');
  const [found, failed, reload] = useGet<Inventory>(`/hosts/${host}/bundles`);
  const [busy, , load] = useAction(reload);
  const shown = (found?.bundles ?? []).filter(
    (bundle) => fits(bundle, which) && named(bundle, words),
  );
  return (
    <div class="bundles">
      <div class="filters" role="group" aria-label="Filters">
        <Pick
          label="Host"
          value={host}
          options={state.hosts.map((row) => [row.id, row.name])}
          onPick={setHost}
        />
        <Pick
          label="Show"
          value={which}
          options={WHICH}
          onPick={(value) => setWhich(value as Which)}
        />
        <Field label="Name contains" value={words} onInput={setWords} />
        <Button icon="sync" busy={busy} onClick={load}>
          Refresh
        </Button>
      </div>
      {failed && (
        <div class="inset">
          <ProblemNotice problem={failed} />
        </div>
      )}
      {!found && !failed && (
        <p class="loading inset" role="status">
          <Icon name="sync" spin /> Asking the host …
        </p>
      )}
      {found && <Summary found={found} shown={shown.length} />}
      {shown.length > 0 && <BundleTable bundles={shown} />}
    </div>
  );
}

function Summary({ found, shown }: { found: Inventory; shown: number }) {
  const components = found.bundles.flatMap((bundle) => bundle.components);
  const amiss = found.bundles.filter(ill).length;
  return (
    <p class="hint inset" role="status">
      {many(found.bundles.length, 'bundle')} with {many(components.length, 'component')},{' '}
      {amiss === 0 ? 'all in order' : `${amiss} not in order`}; {shown} shown.
    </p>
  );
}

function fits(bundle: BundleRow, which: Which): boolean {
  if (which === 'all') return true;
  return which === 'ours' ? bundle.ours : ill(bundle);
}

function named(bundle: BundleRow, words: string): boolean {
  const wanted = words.trim().toLowerCase();
  return [bundle.symbolicName, ...bundle.components.map((component) => component.name)].some(
    (name) => name.toLowerCase().includes(wanted),
  );
}
