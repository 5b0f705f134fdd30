import { useEffect } from 'preact/hooks';
import { many } from './format';
import { EMPTY, read, useStore, write, type State } from './store';

const KEY = 'bowline.seen.';
const NAMED = 3; // more are counted
const DIGEST_END = -10; // enough of a digest to tell contents apart

/** Names by id. */
type Things = Record<string, string>;

/** One kind of thing that comes and goes. */
interface Subject {
  noun: string;
  added: string;
  /** Left out if it is no news that one has gone. */
  gone?: string;
  /** The part of the state that has them; empty while its module has not answered. */
  source: (state: State) => unknown;
  things: (state: State) => [id: string, name: string][];
}

const SUBJECTS: Subject[] = [
  {
    noun: 'host',
    added: 'Linked',
    gone: 'No longer linked',
    source: ({ hosts }) => hosts.length > 0 && hosts,
    things: ({ hosts }) => hosts.map((host) => [host.id, host.name]),
  },
  {
    noun: 'bundle',
    added: 'New content',
    gone: 'Removed content',
    source: ({ content }) => content !== EMPTY.content && content,
    things: ({ content }) => content.map((item) => [item.digest.slice(DIGEST_END), item.name]),
  },
  {
    noun: 'cluster',
    added: 'New cluster',
    gone: 'Deleted cluster',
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

/** Lets the browser remember what it has seen. What differs when the Local UI is opened is news. */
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
    if (stored !== null && !compared.has(subject)) tell(subject, JSON.parse(stored) as Things, now);
  } catch (error) {
    console.warn('This browser does not remember the last visit', error);
  }
  compared.add(subject);
}

function tell({ noun, added, gone }: Subject, before: Things, now: Things) {
  const line = (title: string | undefined, these: Things, others: Things) => {
    const ids = Object.keys(these).filter((id) => !(id in others));
    const names = ids.length > NAMED ? many(ids.length, noun) : ids.map((id) => these[id]).join(', ');
    return title && ids.length > 0 ? [`${title}: ${names}.`] : [];
  };
  write({ news: read().news.concat(line(added, now, before), line(gone, before, now)) });
}
