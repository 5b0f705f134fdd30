import { useEffect } from 'preact/hooks';
import type {
  AsideRow,
  ContentItem,
  HostRow,
  Items,
  Leader,
  Link,
  Problem,
  Session,
  Setup,
  Sync,
} from './api';
import type { Clusters } from './cluster';
import { valuesOf, type Setting } from './config';
import { holdings } from './holdings';
import {
  get,
  look,
  lookBriefly,
  onCsrfRefused,
  onSignedOut,
  problem,
  readClock,
  told,
  url,
  useCsrf,
} from './http';
import { read, useStore, write } from './store';
import type { Updates } from './updates';

/** Stores the value of each core topic. The route of the same name returns the same value. */
const SUBJECTS = {
  hosts: (value: Items<HostRow>) => takeHosts(value.items),
  leader: takeLeader,
  link: takeLink,
  content: (value: Items<ContentItem>) => write({ content: value.items }),
  sync: (value: Sync) => write({ holdings: holdings(value) }),
  updates: (updates: Updates) => write({ updates }),
  cluster: (cluster: Clusters) => write({ cluster }),
  config: (value: Items<Setting>) => takeConfig(value.items),
};

export type Subject = keyof typeof SUBJECTS;

/** Of the matrix of content only what is not synced. */
const BRIEF = '?brief=true';
const route = (subject: Subject) => `/${subject}${subject === 'sync' ? BRIEF : ''}`;

const ASIDE = 'aside'; // told by the stream alone, as its route is for admins
const SILENCE_MS = 40_000; // the agent pings every 15 s
const LOOK_AWAY_MS = 5000; // a short look at another tab costs nothing
const ANSWER_MS = 10_000; // for a host to say who is signed in
const ATTEND_MS = 60_000; // the agent signs out whom it did not hear of for minutes
const SETTLE_MS = 1000; // from a word of updates to the next page, at most

/** The number of events received, by topic. */
const events: Record<string, number> = {};

/** A browser delivers only the events whose name has a listener. */
const followed = new Set(Object.keys(SUBJECTS).concat(ASIDE, 'ui'));

let stream: EventSource | null = null;
let retry: ReturnType<typeof setTimeout> | undefined;
let watchdog: ReturnType<typeof setInterval> | undefined;
let resting: ReturnType<typeof setTimeout> | undefined;
let patience = 1000;
let looking: ReturnType<typeof setTimeout> | undefined;
let attended = -ATTEND_MS; // by the browser's monotonic clock

/** Finds out whether this is the first run, and whether this browser is signed in. */
export async function begin() {
  document.addEventListener('visibilitychange', rest);
  document.addEventListener('keydown', attend);
  document.addEventListener('pointerdown', attend);
  onSignedOut(() => void leave());
  onCsrfRefused(async () => {
    const session = await get<Session>('/session');
    useCsrf(session.csrf);
    write({ session });
  });
  try {
    const setup = await get<Setup>('/setup');
    write({ host: setup.host, banner: setup.banner ?? '' });
    if (setup.needed) return write({ phase: 'setup' });
  } catch (error) {
    if (silent(problem(error))) return later(problem(error));
  }
  await resume();
}

async function resume() {
  try {
    const session = await get<Session>('/session');
    enter(session);
  } catch (error) {
    if (silent(problem(error))) later(problem(error));
    else write({ phase: 'sign-in', session: null });
  }
}

/** Keeps the session of a user who works on a page that sends no requests meanwhile. */
function attend() {
  if (read().phase !== 'ready' || performance.now() - attended < ATTEND_MS) return;
  attended = performance.now();
  get('/session').catch(() => {}); // the stream tells of a host or a session that is gone
}

/** The agent does not answer now, or a module of it is being replaced. */
export const silent = ({ status }: Problem) => status === 0 || status >= 500;

function later(away: Problem) {
  write({ phase: 'away', away });
  retry = setTimeout(() => void begin(), 2000);
}

export function enter(session: Session) {
  useCsrf(session.csrf);
  const another = session.user !== read().session?.user;
  write({ session, phase: 'ready', ...(another && { loaded: false }) });
  open();
}

export async function leave() {
  close();
  write({ phase: 'sign-in', session: null, loaded: false, connected: false, topics: {} });
}

/**
 * Reads again what an action has changed, without waiting for its event. An answer that an event has
 * overtaken is dropped: it may be older.
 */
export async function refresh(subjects: Subject[]) {
  const before = subjects.map((subject) => events[subject]);
  const values = await Promise.all(subjects.map((subject) => look(route(subject))));
  subjects.forEach((subject, index) => {
    if (events[subject] === before[index]) take(subject, values[index]);
  });
}

/** The latest value of an event topic, or null until the first arrives. Renders the component again on each event. */
export function useTopic<T>(name: string): T | null {
  useEffect(() => {
    if (followed.has(name)) return;
    followed.add(name);
    if (stream) open(); // earlier events were dropped, and a new stream begins with a snapshot
  }, [name]);
  return (useStore().topics[name] as T | undefined) ?? null;
}

function open() {
  close();
  stream = new EventSource(url(`/events${BRIEF}`));
  stream.onopen = () => {
    patience = 1000;
    write({ connected: true, lastHeard: Date.now() });
    void lookForUpdate();
    if (!read().loaded) void loadAll();
  };
  stream.onerror = () => {
    write({ connected: false });
    if (stream?.readyState === EventSource.CLOSED) again();
  };
  stream.addEventListener('snapshot', (event) => {
    const values = JSON.parse((event as MessageEvent<string>).data) as Record<string, unknown>;
    followed.forEach((name) => values[name] != null && hear(name, values[name]));
    heard();
  });
  followed.forEach((name) => {
    stream?.addEventListener(name, (event) => {
      hear(name, JSON.parse((event as MessageEvent<string>).data));
      heard();
    });
  });
  stream.addEventListener('ping', () => {
    heard();
    lookSoon();
  });
  watchdog = setInterval(checkSilence, 5000);
  rest();
}

/**
 * Browsers keep six connections to a host, and a stream is one: a tab that nobody sees gives its
 * own back, and takes one again once it is seen.
 */
function rest() {
  clearTimeout(resting);
  if (read().phase !== 'ready') return;
  if (document.hidden) resting = setTimeout(close, LOOK_AWAY_MS);
  else if (!stream) again(0); // another tab may have signed out, and somebody else in
}

function close() {
  stream?.close();
  stream = null;
  clearTimeout(retry);
  clearInterval(watchdog);
}

function heard() {
  write({ connected: true, lastHeard: Date.now() });
}

/** A stream that the agent ended does not come back by itself. */
function again(wait = patience) {
  close();
  write({ connected: false });
  retry = setTimeout(async () => {
    patience = Math.min(patience * 2, 10_000);
    try {
      const session = await lookBriefly<Session>('/session', ANSWER_MS);
      enter(session);
      await loadAll();
    } catch (error) {
      if (told(error)?.status === 401) await leave();
      else again();
    }
  }, wait);
}

/** A host that lost its power closes no connection, so silence is asked about. */
function checkSilence() {
  if (Date.now() - read().lastHeard < SILENCE_MS) return;
  again();
}

async function loadAll() {
  // Each alone, as a module may be away; the stream or its next start brings the rest.
  const subjects = Object.keys(SUBJECTS) as Subject[];
  await Promise.all(subjects.map((subject) => refresh([subject]).catch(() => {})));
}

function hear(name: string, value: unknown) {
  events[name] = (events[name] ?? 0) + 1;
  take(name, value);
  if (name === 'updates') lookSoon();
}

function take(name: string, value: unknown) {
  write({ topics: { ...read().topics, [name]: value } });
  if (name in SUBJECTS) SUBJECTS[name as Subject](value as never);
  if (name === ASIDE) write({ aside: (value as Items<AsideRow>).items });
  const state = read();
  if (!state.loaded && state.leader && state.link && state.hosts.length) write({ loaded: true });
}

function takeLeader(leader: Leader) {
  const ends = leader.token ? performance.now() + leader.token.leftSeconds * 1000 : 0;
  write({ leader, tokenEnds: ends });
}

/** Its name may be changed while it runs. */
function takeHosts(hosts: HostRow[]) {
  const own = hosts.find((host) => host.self);
  write(own ? { hosts, host: { id: own.id, name: own.name } } : { hosts });
}

function takeConfig(config: Setting[]) {
  write({ config, banner: valuesOf(config, 'bowline.banner', 'text').join('') });
}

function takeLink(link: Link) {
  const lost = link.leaderLostSeconds;
  write({ link, leaderLostAt: lost === null ? null : performance.now() - lost * 1000 });
}

/** The stream outlives an exchange of the Local UI, which is therefore looked for every so often. */
function lookSoon() {
  looking ??= setTimeout(() => {
    looking = undefined;
    void lookForUpdate();
  }, SETTLE_MS);
}

/** The page names its script by hash: another name is another Local UI. */
async function lookForUpdate() {
  try {
    const answer = await fetch('/', { cache: 'no-store' });
    readClock(answer.headers.get('Date')); // pages may ask for nothing else for hours
    const page = await answer.text();
    const newest = /assets\/app-[^"]+\.js/.exec(page)?.[0];
    const mine = document.querySelector('script[src]')?.getAttribute('src') ?? '';
    if (newest && !mine.endsWith(newest)) write({ updated: true });
  } catch {
    // The next connection looks again.
  }
}
