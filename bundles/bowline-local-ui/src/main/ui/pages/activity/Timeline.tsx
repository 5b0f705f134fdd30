import type { AuditLine, Operation } from '../../api';
import { day } from '../../format';
import { Icon } from '../../parts/Icon';
import { Loading } from '../../parts/Notice';
import { self, useStore, type State } from '../../store';
import { idOf, lastOf, type Filter } from './audit';
import { AuditEntry, OperationEntry } from './Entries';

interface Props {
  filter: Filter;
  lines: AuditLine[];
  operations: Operation[];
  /** The cursor for older entries, or null if all entries have been loaded. */
  more: string | null;
  loading: boolean;
  refresh: () => Promise<unknown>;
}

interface Moment {
  key: string;
  time: string;
  line?: AuditLine;
  operation?: Operation;
}

/** Lists all entries by day, newest first. */
export function Timeline(props: Props) {
  const state = useStore();
  const moments = ordered(props, state);
  if (moments.length === 0) {
    return (
      <div class="empty small">
        {props.loading ? (
          <Loading text="Reading the activity" />
        ) : (
          <>
            <Icon name="activity" />
            <p>{props.more ? 'No matches among the most recent entries.' : 'No activity to show.'}</p>
          </>
        )}
      </div>
    );
  }
  return (
    <>
      {days(moments).map(([title, entries]) => (
        <div class="day" key={title}>
          <h2>{title}</h2>
          <ol class="entries timeline">
            {entries.map((moment) =>
              moment.line ? (
                <AuditEntry key={moment.key} line={moment.line} />
              ) : (
                <OperationEntry
                  key={moment.key}
                  operation={moment.operation!}
                  refresh={props.refresh}
                />
              ),
            )}
          </ol>
        </div>
      ))}
    </>
  );
}

function ordered({ filter, lines, operations, more }: Props, state: State): Moment[] {
  const actions = lines
    .filter((line) => !filter.host || line.host === filter.host)
    .map((line): Moment => ({ key: idOf(line), time: line.time, line }));
  const oldest = more && lines.length > 0 ? lines[lines.length - 1].time : '';
  const work = operations
    .map((operation): Moment => ({ key: operation.id, time: lastOf(operation), operation }))
    .filter((moment) => matches(moment, filter, state))
    .filter((moment) => Date.parse(moment.time) >= (oldest ? Date.parse(oldest) : 0));
  return actions.concat(work).sort((a, b) => Date.parse(b.time) - Date.parse(a.time));
}

/** Applies the filter to an operation. Operations belong to this host and have no action or actor. */
function matches({ operation }: Moment, filter: Filter, state: State): boolean {
  if (filter.action || filter.actor) return false;
  if (filter.host && filter.host !== self(state)?.id) return false;
  if (filter.outcome === '') return true;
  return operation?.status === (filter.outcome === 'done' ? 'completed' : 'failed');
}

function days(moments: Moment[]): [string, Moment[]][] {
  const found: [string, Moment[]][] = [];
  moments.forEach((moment) => {
    const title = day(moment.time);
    const last = found[found.length - 1];
    if (last && last[0] === title) last[1].push(moment);
    else found.push([title, [moment]]);
  });
  return found;
}
