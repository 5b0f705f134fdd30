import type { ComponentChildren } from 'preact';
import { useState } from 'preact/hooks';
import type { AuditLine, Operation } from '../../api';
import { day } from '../../format';
import { Button } from '../../parts/Button';
import { Icon } from '../../parts/Icon';
import { Loading } from '../../parts/Notice';
import { idOf, lastOf } from './audit';
import { AuditEntry, OperationEntry } from './Entries';

const RECENT = 5; // finished operations that are shown at first

interface OperationsProps {
  operations: Operation[];
  refresh: () => Promise<unknown>;
}

/** Lists all unfinished operations and the most recent others, newest first. */
export function Operations({ operations, refresh }: OperationsProps) {
  const [expanded, setExpanded] = useState(false);
  if (operations.length === 0) return null;
  const sorted = operations.slice().sort((a, b) => Date.parse(lastOf(b)) - Date.parse(lastOf(a)));
  const older = sorted.filter(({ status }) => status === 'completed' || status === 'failed').slice(RECENT);
  const shown = expanded ? sorted : sorted.filter((operation) => !older.includes(operation));
  const entry = (operation: Operation) => <OperationEntry key={operation.id} operation={operation} refresh={refresh} />;
  return (
    <section class="card flush" aria-labelledby="operations-title">
      <h2 id="operations-title" class="timeline-title">
        Operations
      </h2>
      <Days items={shown} timeOf={lastOf} entry={entry} />
      {older.length > 0 && (
        <div class="more">
          <Button onClick={() => setExpanded(!expanded)}>
            {expanded ? 'Show fewer operations' : `Show all ${sorted.length} operations`}
          </Button>
        </div>
      )}
    </section>
  );
}

interface AuditProps {
  /** Newest first. */
  lines: AuditLine[];
  /** Whether there are older entries that have not been loaded. */
  more: boolean;
  loading: boolean;
}

/** Lists the entries of the audit log. */
export function AuditEntries({ lines, more, loading }: AuditProps) {
  if (lines.length > 0) {
    return <Days items={lines} timeOf={(line) => line.time} entry={(line) => <AuditEntry key={idOf(line)} line={line} />} />;
  }
  return (
    <div class="empty small">
      {loading ? (
        <Loading text="Reading the activity" />
      ) : (
        <>
          <Icon name="activity" />
          <p>{more ? 'No matches among the most recent entries.' : 'No activity to show.'}</p>
        </>
      )}
    </div>
  );
}

interface DaysProps<T> {
  items: T[];
  timeOf: (item: T) => string;
  entry: (item: T) => ComponentChildren;
}

/** Puts a heading above each day's items. */
function Days<T>({ items, timeOf, entry }: DaysProps<T>) {
  const days: [string, T[]][] = [];
  items.forEach((item) => {
    const title = day(timeOf(item));
    const last = days[days.length - 1];
    if (last && last[0] === title) last[1].push(item);
    else days.push([title, [item]]);
  });
  return (
    <>
      {days.map(([title, ofDay]) => (
        <div class="day" key={title}>
          <h3>{title}</h3>
          <ol class="entries timeline">{ofDay.map(entry)}</ol>
        </div>
      ))}
    </>
  );
}
