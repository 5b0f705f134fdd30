import { useRef } from 'preact/hooks';
import type { AuditLine } from '../../api';
import { Button } from '../../parts/Button';
import { Pick } from '../../parts/Pick';
import { actorName, useStore } from '../../store';
import { ALL, type Filter } from './audit';

interface Props {
  filter: Filter;
  onFilter: (filter: Filter) => void;
  lines: AuditLine[];
}

type Option = [value: string, text: string];

const OUTCOMES: Option[] = [
  ['done', 'Done'],
  ['refused', 'Refused'],
  ['failed', 'Failed'],
];

/** The filter drop-downs. Their options are the values that have appeared in the log so far. */
export function Filters({ filter, onFilter, lines }: Props) {
  const state = useStore();
  // The part before the dot is the module name. Selecting a module matches all of its actions.
  const seen = lines.flatMap(({ event }) => [event.action.split('.')[0], event.action]);
  const actions = useSeen(seen).map(
    ([action]): Option => [action, action.includes('.') ? action : `All ${action} actions`],
  );
  const actors = useSeen(lines.map((line) => line.event.actor.name)).map(([actor]): Option => [
    actor,
    actorName(state, actor),
  ]);
  const pick = (key: keyof Filter) => (value: string) => onFilter({ ...filter, [key]: value });
  const names = state.hosts.map((host): Option => [host.id, host.name]);
  const narrowed = Object.values(filter).some((value) => value !== '');
  return (
    <div class="filters" role="group" aria-label="Filters">
      <Pick label="Host" all="All hosts" value={filter.host} options={names} onPick={pick('host')} />
      <Pick label="Action" all="All actions" value={filter.action} options={actions} onPick={pick('action')} />
      <Pick label="Actor" all="Everyone" value={filter.actor} options={actors} onPick={pick('actor')} />
      <Pick label="Outcome" all="All outcomes" value={filter.outcome} options={OUTCOMES} onPick={pick('outcome')} />
      {narrowed && (
        <Button kind="quiet" onClick={() => onFilter(ALL)}>
          Show all
        </Button>
      )}
    </div>
  );
}

/** Remembers all values seen so far, so that the other options stay in the list when a filter is applied. */
function useSeen(values: string[]): Option[] {
  const seen = useRef(new Set<string>());
  values.forEach((value) => seen.current.add(value));
  return Array.from(seen.current)
    .sort()
    .map((value) => [value, value]);
}
