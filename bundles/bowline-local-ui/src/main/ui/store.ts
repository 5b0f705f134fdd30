import { useEffect, useState } from 'preact/hooks';
import type { UiModuleView } from 'rest';
import type {
  AsideRow,
  ContentItem,
  HostName,
  HostRow,
  Items,
  Leader,
  Link,
  Problem,
  Session,
} from './api';
import type { Clusters } from './cluster';
import type { Setting } from './config';
import { ROLES, type Extension, type UserRole } from './extension';
import { sentence } from './format';
import { holdings, type Holdings } from './holdings';
import type { Updates } from './updates';

export type Phase = 'loading' | 'away' | 'setup' | 'sign-in' | 'ready';

/** What the pages show. Written by `live.ts`, the router, the registry and the sign-in pages. */
export interface State {
  phase: Phase;
  /** The path of the page that is shown. */
  path: string;
  /** Why nobody can sign in now. */
  away: Problem | null;
  host: HostName | null;
  session: Session | null;
  hosts: HostRow[];
  leader: Leader | null;
  /** When that token dies, by the browser's monotonic clock. */
  tokenEnds: number;
  link: Link | null;
  /** When the leader fell silent, by the browser's monotonic clock; null while it answers. */
  leaderLostAt: number | null;
  content: ContentItem[];
  holdings: Holdings;
  aside: AsideRow[];
  /** Null while the module of updates is away. */
  updates: Updates | null;
  /** Null while the module of clusters is away. */
  cluster: Clusters | null;
  /** Null while the module of settings is away. */
  config: Setting[] | null;
  /** The latest value of each event topic, by name. */
  topics: Record<string, unknown>;
  /** What the loaded modules contribute, by the URL of their script. */
  extensions: Record<string, Extension>;
  /** What everybody is to read before signing in. */
  banner: string;
  /** What has changed since this browser was here last, a line each. */
  news: string[];
  /** Whether everything above was read at least once. */
  loaded: boolean;
  connected: boolean;
  lastHeard: number;
  updated: boolean;
}

export const EMPTY: State = {
  phase: 'loading',
  path: location.pathname,
  away: null,
  host: null,
  session: null,
  hosts: [],
  leader: null,
  tokenEnds: 0,
  link: null,
  leaderLostAt: null,
  content: [],
  holdings: holdings({ items: [] }),
  aside: [],
  updates: null,
  cluster: null,
  config: null,
  topics: {},
  extensions: {},
  banner: '',
  news: [],
  loaded: false,
  connected: false,
  lastHeard: 0,
  updated: false,
};

let state = EMPTY;
const listeners = new Set<() => void>();

export const read = () => state;

export function write(patch: Partial<State>) {
  state = { ...state, ...patch };
  listeners.forEach((listener) => listener());
}

/** Shows a component again whenever the state changes. */
export function useStore(): State {
  const [seen, show] = useState(state);
  useEffect(() => {
    const listener = () => show(read());
    listeners.add(listener);
    listener();
    return () => void listeners.delete(listener);
  }, []);
  return seen;
}

/** The time, again every so often. */
export function useNow(milliseconds = 1000): number {
  const [now, tick] = useState(Date.now());
  useEffect(() => {
    const timer = setInterval(() => tick(Date.now()), milliseconds);
    return () => clearInterval(timer);
  }, [milliseconds]);
  return now;
}

export const self = (state: State) => state.hosts.find((host) => host.self) ?? null;

/** The leader that this host follows; of those who lead beside each other, the first. */
export const leaderOf = (state: State) =>
  state.hosts.find((host) => host.id === state.link?.leader) ??
  state.hosts.find((host) => host.leader) ??
  null;

/** What people call the host of that id; the start of the id if this group does not know it. */
export const nameOf = (state: State, id: string) =>
  state.hosts.find((host) => host.id === id)?.name ?? `${id.slice(0, 10)} …`;

/** The installed modules that have a UI or documentation; undefined until the agent has listed them. */
export const uiModules = (state: State) => (state.topics.ui as Items<UiModuleView> | undefined)?.items;

/** The documentation pages of all modules, by title. */
export const documents = (state: State) =>
  (uiModules(state) ?? []).flatMap((module) => module.documents).sort((a, b) => a.title.localeCompare(b.title));

/** Why the signed-in user cannot do what needs that role; null if they can. */
export function needsRole(state: State, needed: UserRole): string | null {
  const own = ROLES.findIndex((role) => role === state.session?.role);
  return own >= ROLES.indexOf(needed) ? null : `This needs the role ${needed}. Ask an admin.`;
}

/** Whether this user may bring code to the hosts, and take it back. */
export const mayDeploy = (state: State) => needsRole(state, 'deployer') === null;

/** Hosts action on each other under their ids. */
export const actorName = (state: State, name: string) =>
  state.hosts.find((host) => host.id === name)?.name ?? name;

const UNREACHABLE = 5; // seconds without a word, as the agents count

/** For how many seconds the leader has not answered; 0 before that means anything. */
export function leaderLost(state: State): number {
  if (state.leaderLostAt === null) return 0;
  const lost = (performance.now() - state.leaderLostAt) / 1000;
  return lost < UNREACHABLE ? 0 : lost;
}

/** Which control-plane nodes this one misses, and since when; empty until the agent tells it. */
export function majorityLost({ leader }: State): string {
  const why = leader?.cannotStart;
  return why?.code === 'majority-lost' ? sentence(why.detail) : '';
}

export type GroupRole = 'standalone' | 'leader' | 'follower';

export function groupRole(state: State): GroupRole {
  if (state.link?.follower) return 'follower';
  return state.leader?.leading ? 'leader' : 'standalone';
}
