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
import { BundleTable, hasProblem } from './BundleTable';

type Which = 'ours' | 'problems' | 'all';

const WHICH: [Which, string][] = [
  ['ours', 'Bowline and plug-ins'],
  ['problems', 'Problems only'],
  ['all', 'All OSGi bundles'],
];

/** Lists all OSGi bundles on a host, with their Declarative Services components. */
export function Bundles() {
  const state = useStore();
  const [host, setHost] = useState(self(state)?.id ?? '');
  const [which, setWhich] = useState<Which>('ours');
  const [words, setWords] = useState('');
  const [found, failed, reload] = useGet<Inventory>(`/hosts/${host}/bundles`);
  const [busy, , load] = useAction(reload);
  const shown = (found?.bundles ?? []).filter(
    (bundle) => matches(bundle, which) && named(bundle, words),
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
          <Icon name="sync" spin /> Loading …
        </p>
      )}
      {found && <Summary found={found} shown={shown.length} />}
      {shown.length > 0 && <BundleTable bundles={shown} />}
    </div>
  );
}

function Summary({ found, shown }: { found: Inventory; shown: number }) {
  const components = found.bundles.flatMap((bundle) => bundle.components);
  const failing = found.bundles.filter(hasProblem).length;
  return (
    <p class="hint inset" role="status">
      {many(found.bundles.length, 'OSGi bundle')} with {many(components.length, 'component')},{' '}
      {failing === 0 ? 'no problems' : `${failing} with problems`}; {shown} shown.
    </p>
  );
}

function matches(bundle: BundleRow, which: Which): boolean {
  if (which === 'all') return true;
  return which === 'ours' ? bundle.ours : hasProblem(bundle);
}

function named(bundle: BundleRow, words: string): boolean {
  const search = words.trim().toLowerCase();
  return [bundle.symbolicName, ...bundle.components.map((component) => component.name)].some(
    (name) => name.toLowerCase().includes(search),
  );
}
