import { useEffect, useRef, useState } from 'preact/hooks';
import type { AuditLine, AuditPage, Items, Operation, Outcome, Problem } from '../../api';
import { get, look, problem, url } from '../../http';
import { useStore } from '../../store';

const MOST = 50;

/** What of the log is shown; empty for all of it. */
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

/** Of the list and of the export alike. */
export function query(filter: Filter): string {
  const asked = new URLSearchParams({ host: filter.host || 'all' });
  if (filter.action) asked.set('action', filter.action);
  if (filter.actor) asked.set('actor', filter.actor);
  if (filter.outcome) asked.set('outcome', filter.outcome);
  return asked.toString();
}

export const exported = (filter: Filter) => url(`/audit?format=jsonl&${query(filter)}`);

/** Tells of each question whether it is still the newest: answers may overtake each other. */
function useNewest(): () => () => boolean {
  const last = useRef(0);
  return () => {
    const mine = ++last.current;
    return () => mine === last.current;
  };
}

/** Reads the newest lines, and older ones on demand; operations whenever one may have moved. */
export function useLog(filter: Filter): [Log, () => Promise<void>, () => Promise<void>] {
  const { link, updates, cluster } = useStore();
  const [log, show] = useState(NONE);
  const asked = useNewest();
  const askedOperations = useNewest();
  const load = async (before: string | null) => {
    const newest = asked();
    show((now) => ({ ...now, busy: true, failed: null }));
    const from = before ? `&before=${encodeURIComponent(before)}` : '';
    try {
      const page = await get<AuditPage>(`/audit?${query(filter)}&most=${MOST}${from}`);
      if (newest()) show((now) => joined(before ? now.lines : [], page, now));
    } catch (error) {
      if (newest()) show((now) => ({ ...now, busy: false, failed: problem(error) }));
    }
  };
  const operations = async () => {
    const newest = askedOperations();
    try {
      const answer = await look<Items<Operation>>('/operations');
      if (newest()) show((now) => ({ ...now, operations: answer.items }));
    } catch {
      // The lines tell of all orders too.
    }
  };
  const all = async () => {
    await Promise.all([load(null), operations()]);
  };
  useEffect(() => void load(null), [filter.host, filter.action, filter.actor, filter.outcome]);
  useEffect(() => void operations(), [link, updates, cluster]);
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

/** When it came as far as it is. */
export const lastOf = ({ since, ended, steps }: Operation) =>
  ended ?? steps.reduce((last, { at }) => (Date.parse(at) > Date.parse(last) ? at : last), since);
