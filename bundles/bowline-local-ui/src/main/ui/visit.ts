import { useEffect } from 'preact/hooks';
import { many } from './format';
import { EMPTY, read, useStore, write, type State } from './store';

const KEY = 'bowline.seen.';
const NAMED = 3; // above this many changes, only the count is shown
const DIGEST_END = -10; // enough digits to distinguish content items

/** Object names, keyed by ID. */
type Things = Record<string, string>;

/** A kind of object whose additions and removals are reported. */
interface Subject {
  noun: string;
  added: string;
  /** The label for removals, or undefined if removals are not reported. */
  removed?: string;
  /** The part of the state that contains the objects. Falsy until its module has responded. */
  source: (state: State) => unknown;
  things: (state: State) => [id: string, name: string][];
}

const SUBJECTS: Subject[] = [
  {
    noun: 'host',
    added: 'Linked',
    removed: 'No longer linked',
    source: ({ hosts }) => hosts.length > 0 && hosts,
    things: ({ hosts }) => hosts.map((host) => [host.id, host.name]),
  },
  {
    noun: 'item',
    added: 'New content',
    removed: 'Removed content',
    // In a catalog of several pages, an item that moves to the next page would look as if it had been removed.
    source: ({ content }) => content !== EMPTY.content && content.items.length === content.total && content,
    things: ({ content }) => content.items.map((item) => [item.digest.slice(DIGEST_END), item.name]),
  },
  {
    noun: 'cluster',
    added: 'New cluster',
    removed: 'Deleted cluster',
    source: ({ cluster }) => cluster,
    things: ({ cluster }) => (cluster?.cluster ? [[cluster.cluster.name, cluster.cluster.name]] : []),
  },
  {
    noun: 'rollout',
    added: 'Rollouts',
    source: ({ updates }) => updates,
    things: ({ updates }) => (updates?.history ?? []).map((line) => [line.at, line.title]),
  },
];

const compared = new Set<Subject>();

/** Records the current state in local storage, and reports what has changed since the last visit. */
export function useLastVisit() {
  const state = useStore();
  SUBJECTS.forEach((subject) => {
    const source = subject.source(state);
    useEffect(() => void (source && remember(subject, state)), [source]);
  });
}

function remember(subject: Subject, state: State) {
  const now: Things = {};
  subject.things(state).forEach(([id, name]) => (now[id] = name));
  try {
    const stored = localStorage.getItem(KEY + subject.noun);
    const text = JSON.stringify(now);
    if (stored !== text) localStorage.setItem(KEY + subject.noun, text);
    if (stored !== null && !compared.has(subject)) reportChanges(subject, JSON.parse(stored) as Things, now);
  } catch (error) {
    console.warn('Cannot record this visit in local storage', error);
  }
  compared.add(subject);
}

function reportChanges({ noun, added, removed }: Subject, before: Things, now: Things) {
  const line = (title: string | undefined, these: Things, others: Things) => {
    const ids = Object.keys(these).filter((id) => !(id in others));
    const names = ids.length > NAMED ? many(ids.length, noun) : ids.map((id) => these[id]).join(', ');
    return title && ids.length > 0 ? [`${title}: ${names}.`] : [];
  };
  write({ news: read().news.concat(line(added, now, before), line(removed, before, now)) });
}
