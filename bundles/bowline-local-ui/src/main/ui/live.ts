import { useEffect } from 'preact/hooks';
import type {
  AsideRow,
  ContentPage,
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
  poll,
  pollWithTimeout,
  onCsrfRefused,
  onSignedOut,
  problem,
  readClock,
  problemIn,
  url,
  useCsrf,
} from './http';
import { read, useStore, write } from './store';
import type { Updates } from './updates';

/** Stores the value of each core topic. Each topic has a REST route of the same name that returns the same value. */
const SUBJECTS = {
  hosts: (value: Items<HostRow>) => storeHosts(value.items),
  leader: storeLeader,
  link: storeLink,
  content: (content: ContentPage) => write({ content }),
  sync: (value: Sync) => write({ holdings: holdings(value) }),
  updates: (updates: Updates) => write({ updates }),
  cluster: (cluster: Clusters) => write({ cluster }),
  config: (value: Items<Setting>) => storeConfig(value.items),
};

export type Subject = keyof typeof SUBJECTS;

/** Requests only the unsynced entries of the sync status. */
const BRIEF = '?brief=true';
const route = (subject: Subject) => `/${subject}${subject === 'sync' ? BRIEF : ''}`;

const ASIDE = 'aside'; // available only as an event, because its route requires the admin role
const STREAM_TIMEOUT_MS = 40_000; // the agent pings every 15 s
const HIDDEN_TAB_MS = 5000; // keep the stream open during a brief switch to another tab
const SESSION_TIMEOUT_MS = 10_000; // the timeout for reading the session
const KEEP_ALIVE_MS = 60_000; // well below the session's idle timeout
const SETTLE_MS = 1000; // the delay before checking for a new Local UI

/** The number of events received, by topic. */
const events: Record<string, number> = {};

/** The subscribed topics. Browsers deliver an event only if a listener is registered for its name. */
const followed = new Set(Object.keys(SUBJECTS).concat(ASIDE, 'ui', 'site-problems'));

let stream: EventSource | null = null;
let retry: ReturnType<typeof setTimeout> | undefined;
let watchdog: ReturnType<typeof setInterval> | undefined;
let hiddenTimer: ReturnType<typeof setTimeout> | undefined;
let backoffMs = 1000;
let updateCheck: ReturnType<typeof setTimeout> | undefined;
let lastKeepAlive = -KEEP_ALIVE_MS; // on the browser's monotonic clock

/** Checks whether this is the first run, and whether the user is signed in. */
export async function begin() {
  document.addEventListener('visibilitychange', onVisibilityChange);
  document.addEventListener('keydown', keepSessionAlive);
  document.addEventListener('pointerdown', keepSessionAlive);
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
    if (isUnavailable(problem(error))) return retryLater(problem(error));
  }
  await resume();
}

async function resume() {
  try {
    const session = await get<Session>('/session');
    enter(session);
  } catch (error) {
    if (isUnavailable(problem(error))) retryLater(problem(error));
    else write({ phase: 'sign-in', session: null });
  }
}

/** Keeps the session alive while the user is active on a page that sends no requests. */
function keepSessionAlive() {
  if (read().phase !== 'ready' || performance.now() - lastKeepAlive < KEEP_ALIVE_MS) return;
  lastKeepAlive = performance.now();
  get('/session').catch(() => {}); // the event stream detects an unreachable host or an expired session
}

/** Whether the agent is unreachable or one of its modules is unavailable. */
export const isUnavailable = ({ status }: Problem) => status === 0 || status >= 500;

function retryLater(startupError: Problem) {
  write({ phase: 'unavailable', startupError });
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
 * Reloads the topics affected by an action, without waiting for their events. A response is ignored if an event arrived
 * in the meantime, because the event may be more recent.
 */
export async function refresh(subjects: Subject[], signal?: AbortSignal) {
  const before = subjects.map((subject) => events[subject]);
  const values = await Promise.all(subjects.map((subject) => poll(route(subject), signal)));
  subjects.forEach((subject, index) => {
    if (events[subject] === before[index]) storeTopic(subject, values[index]);
  });
}

/**
 * Returns the latest value of an event topic, or null until the first event arrives. Re-renders the component on each
 * event.
 */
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
    backoffMs = 1000;
    write({ connected: true, lastEventAt: Date.now() });
    void checkForUpdate();
  };
  stream.onerror = () => {
    write({ connected: false });
    if (stream?.readyState === EventSource.CLOSED) reconnect();
  };
  stream.addEventListener('snapshot', (event) => {
    const values = JSON.parse((event as MessageEvent<string>).data) as Record<string, unknown>;
    followed.forEach((name) => values[name] != null && onEvent(name, values[name]));
    markAlive();
    if (!read().loaded) void loadAll();
  });
  followed.forEach((name) => {
    stream?.addEventListener(name, (event) => {
      onEvent(name, JSON.parse((event as MessageEvent<string>).data));
      markAlive();
    });
  });
  stream.addEventListener('ping', () => {
    markAlive();
    scheduleUpdateCheck();
  });
  watchdog = setInterval(checkStreamTimeout, 5000);
  onVisibilityChange();
}

/**
 * Closes the event stream while the tab is hidden, and reopens it when the tab is shown. Browsers allow only six
 * connections per host, and each stream uses one.
 */
function onVisibilityChange() {
  clearTimeout(hiddenTimer);
  if (read().phase !== 'ready') return;
  if (document.hidden) hiddenTimer = setTimeout(close, HIDDEN_TAB_MS);
  else if (!stream) reconnect(0); // another user may have signed in from a different tab
}

function close() {
  stream?.close();
  stream = null;
  clearTimeout(retry);
  clearInterval(watchdog);
}

function markAlive() {
  write({ connected: true, lastEventAt: Date.now() });
}

/** Reconnects after a delay. The browser does not reopen a stream that the agent has closed. */
function reconnect(wait = backoffMs) {
  close();
  write({ connected: false });
  retry = setTimeout(async () => {
    backoffMs = Math.min(backoffMs * 2, 10_000);
    try {
      const session = await pollWithTimeout<Session>('/session', SESSION_TIMEOUT_MS);
      enter(session);
      await loadAll();
    } catch (error) {
      if (problemIn(error)?.status === 401) await leave();
      else reconnect();
    }
  }, wait);
}

/** Reconnects if the stream is idle for too long, because a host that loses power does not close its connections. */
function checkStreamTimeout() {
  if (Date.now() - read().lastEventAt < STREAM_TIMEOUT_MS) return;
  reconnect();
}

async function loadAll() {
  // Load each topic separately, because a module may be unavailable. The stream delivers the rest later.
  const subjects = Object.keys(SUBJECTS) as Subject[];
  await Promise.all(subjects.map((subject) => refresh([subject]).catch(() => {})));
}

function onEvent(name: string, value: unknown) {
  events[name] = (events[name] ?? 0) + 1;
  storeTopic(name, value);
  if (name === 'updates') scheduleUpdateCheck();
}

function storeTopic(name: string, value: unknown) {
  write({ topics: { ...read().topics, [name]: value } });
  if (name in SUBJECTS) SUBJECTS[name as Subject](value as never);
  if (name === ASIDE) write({ aside: (value as Items<AsideRow>).items });
  const state = read();
  if (!state.loaded && state.leader && state.link && state.hosts.length) write({ loaded: true });
}

function storeLeader(leader: Leader) {
  const ends = leader.token ? performance.now() + leader.token.leftSeconds * 1000 : 0;
  write({ leader, tokenEnds: ends });
}

/** Also updates this host's name, which can change at run time. */
function storeHosts(hosts: HostRow[]) {
  const own = hosts.find((host) => host.self);
  write(own ? { hosts, host: { id: own.id, name: own.name } } : { hosts });
}

function storeConfig(config: Setting[]) {
  write({ config, banner: valuesOf(config, 'bowline.banner', 'text').join('') });
}

function storeLink(link: Link) {
  const lost = link.leaderLostSeconds;
  write({ link, leaderLostAt: lost === null ? null : performance.now() - lost * 1000 });
}

/**
 * Schedules a check for a new version of the Local UI. The stream stays open during an update, so it cannot be used to
 * detect one.
 */
function scheduleUpdateCheck() {
  updateCheck ??= setTimeout(() => {
    updateCheck = undefined;
    void checkForUpdate();
  }, SETTLE_MS);
}

/** Detects a new version of the Local UI from the content hash in the script's file name. */
async function checkForUpdate() {
  try {
    const response = await fetch('/', { cache: 'no-store' });
    readClock(response.headers.get('Date')); // this may be the only request for hours
    const page = await response.text();
    const newest = /assets\/app-[^"]+\.js/.exec(page)?.[0];
    const mine = document.querySelector('script[src]')?.getAttribute('src') ?? '';
    if (newest && !mine.endsWith(newest)) write({ updated: true });
  } catch {
    // The check is repeated on the next connection.
  }
}
