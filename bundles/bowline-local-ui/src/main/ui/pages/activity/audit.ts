import { useEffect, useRef, useState } from 'preact/hooks';
import type { AuditLine, AuditPage, Items, Operation, Outcome, Problem } from '../../api';
import { get, poll, problem, url } from '../../http';
import { useStore } from '../../store';

const PAGE_SIZE = 50;
const FOLLOW_MS = 3000;

/** The audit log filter. An empty field matches everything. */
export interface Filter {
  host: string;
  action: string;
  actor: string;
  outcome: Outcome | '';
}

export const ALL: Filter = { host: '', action: '', actor: '', outcome: '' };

interface Log {
  lines: AuditLine[];
  before: string | null;
  missing: Record<string, string>;
  operations: Operation[];
  failed: Problem | null;
  busy: boolean;
}

const NONE: Log = {
  lines: [],
  before: null,
  missing: {},
  operations: [],
  failed: null,
  busy: true,
};

/** Builds the query string for both the list and the export. */
export function query(filter: Filter): string {
  const params = new URLSearchParams({ host: filter.host || 'all' });
  if (filter.action) params.set('action', filter.action);
  if (filter.actor) params.set('actor', filter.actor);
  if (filter.outcome) params.set('outcome', filter.outcome);
  return params.toString();
}

export const exported = (filter: Filter) => url(`/audit?format=jsonl&${query(filter)}`);

/** Lets each request check whether a newer one has superseded it, because responses may arrive out of order. */
function useNewest(): () => () => boolean {
  const last = useRef(0);
  return () => {
    const mine = ++last.current;
    return () => mine === last.current;
  };
}

/** Loads the latest audit entries, and older ones on demand. Reloads the operations whenever they may have changed. */
export function useLog(filter: Filter): [Log, () => Promise<void>, () => Promise<void>] {
  const { link, updates, cluster } = useStore();
  const [log, show] = useState(NONE);
  const trackAudit = useNewest();
  const trackOperations = useNewest();
  const load = async (before: string | null) => {
    const newest = trackAudit();
    show((now) => ({ ...now, busy: true, failed: null }));
    const from = before ? `&before=${encodeURIComponent(before)}` : '';
    try {
      const page = await get<AuditPage>(`/audit?${query(filter)}&most=${PAGE_SIZE}${from}`);
      if (newest()) show((now) => joined(before ? now.lines : [], page, now));
    } catch (error) {
      if (newest()) show((now) => ({ ...now, busy: false, failed: problem(error) }));
    }
  };
  const operations = async () => {
    const newest = trackOperations();
    try {
      const response = await poll<Items<Operation>>('/operations');
      if (newest()) show((now) => ({ ...now, operations: response.items }));
    } catch {
      // Safe to ignore: the audit entries still show that each operation was requested.
    }
  };
  const all = async () => {
    await Promise.all([load(null), operations()]);
  };
  useEffect(() => void load(null), [filter.host, filter.action, filter.actor, filter.outcome]);
  useEffect(() => void operations(), [link, updates, cluster]);
  // The event stream does not announce the steps of every kind of operation.
  useEffect(() => {
    if (!log.operations.some(({ status }) => status === 'in-progress')) return;
    const timer = setInterval(() => void operations(), FOLLOW_MS);
    return () => clearInterval(timer);
  }, [log.operations]);
  return [log, all, () => load(log.before)];
}

function joined(before: AuditLine[], page: AuditPage, now: Log): Log {
  const seen = new Set(before.map(idOf));
  return {
    ...now,
    lines: before.concat(page.items.filter((line) => !seen.has(idOf(line)))),
    before: page.next,
    missing: page.missing,
    busy: false,
  };
}

export const idOf = (line: AuditLine) => `${line.host}/${line.number}`;

/** The time at which the operation last made progress. */
export const lastOf = ({ since, ended, steps }: Operation) =>
  ended ?? steps.reduce((last, { at }) => (Date.parse(at) > Date.parse(last) ? at : last), since);
