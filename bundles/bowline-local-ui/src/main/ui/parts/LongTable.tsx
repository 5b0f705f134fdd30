import type { ComponentChildren } from 'preact';
import { useState } from 'preact/hooks';
import { Button } from './Button';
import { Field } from './Field';
import { Table } from './Table';

const FIRST_ROWS = 15;

interface Props<T> {
  label: string;
  columns: string[];
  actions?: boolean;
  items: T[];
  /** Renders the `tr` element of an item. */
  row: (item: T) => ComponentChildren;
  /** The text that the search looks at. */
  textOf: (item: T) => string;
  /** Whether an item needs attention. Those are listed first, so that healthy ones never hide them. */
  isUrgent?: (item: T) => boolean;
}

/** A {@link Table} that grows with the site. A long one shows only its first rows, and has a search field. */
export function LongTable<T>({ label, columns, actions, items, row, textOf, isUrgent }: Props<T>) {
  const [search, setSearch] = useState('');
  const [expanded, setExpanded] = useState(false);
  const words = search.toLowerCase().split(' ');
  const found = items.filter((item) => words.every((word) => textOf(item).toLowerCase().includes(word)));
  const sorted = isUrgent ? found.filter(isUrgent).concat(found.filter((item) => !isUrgent(item))) : found;
  const shown = expanded ? sorted : sorted.slice(0, FIRST_ROWS);
  const long = items.length > FIRST_ROWS || search !== '';
  return (
    <>
      {long && (
        <div class="table-search">
          <Field label={`Search the ${label.toLowerCase()}`} value={search} onInput={setSearch} />
        </div>
      )}
      {shown.length > 0 && (
        <Table label={label} columns={columns} actions={actions}>
          {shown.map(row)}
        </Table>
      )}
      {long && (
        <div class="more">
          <span class="hint" role="status">
            {found.length === 0 ? 'Nothing matches.' : `Showing ${shown.length} of ${items.length}`}
          </span>
          {found.length > FIRST_ROWS && (
            <Button onClick={() => setExpanded(!expanded)}>{expanded ? 'Show fewer' : `Show all ${found.length}`}</Button>
          )}
        </div>
      )}
    </>
  );
}
