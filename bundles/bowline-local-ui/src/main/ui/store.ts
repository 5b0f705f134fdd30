import { useEffect, useState } from 'preact/hooks';
import type { UiModuleView } from 'rest';
import type {
  AsideRow,
  ContentPage,
  HostName,
  HostRow,
  Items,
  Leader,
  Link,
  Problem,
  Session,
  SiteProblem,
} from './api';
import type { Clusters } from './cluster';
import type { Setting } from './config';
import { ROLES, type Extension, type UserRole } from './extension';
import { sentence } from './format';
import { holdings, type Holdings } from './holdings';
import type { Updates } from './updates';

export type Phase = 'loading' | 'unavailable' | 'setup' | 'sign-in' | 'ready';

/** The application state. Written by `live.ts`, the router, the registry and the sign-in pages. */
export interface State {
  phase: Phase;
  /** The path of the current page. */
  path: string;
  /** The error that currently prevents the user from signing in. */
  startupError: Problem | null;
  host: HostName | null;
  session: Session | null;
  hosts: HostRow[];
  leader: Leader | null;
  /** When the pairing token expires, on the browser's monotonic clock. */
  tokenEnds: number;
  link: Link | null;
  /** When the leader stopped responding, on the browser's monotonic clock. Null while the leader is reachable. */
  leaderLostAt: number | null;
  /** The first page of the catalog, and the sync status of its items. */
  content: ContentPage;
  holdings: Holdings;
  aside: AsideRow[];
  /** Null while the update module is unavailable. */
  updates: Updates | null;
  /** Null while the cluster module is unavailable. */
  cluster: Clusters | null;
  /** Null while the settings module is unavailable. */
  config: Setting[] | null;
  /** The latest value of each event topic, by name. */
  topics: Record<string, unknown>;
  /** The contributions of the loaded modules, by script URL. */
  extensions: Record<string, Extension>;
  /** The banner that is shown before sign-in. */
  banner: string;
  /** The changes since this browser's last visit, one per line. */
  news: string[];
  /** Whether the state has been loaded at least once. */
  loaded: boolean;
  connected: boolean;
  lastEventAt: number;
  updated: boolean;
}

export const EMPTY: State = {
  phase: 'loading',
  path: location.pathname,
  startupError: null,
  host: null,
  session: null,
  hosts: [],
  leader: null,
  tokenEnds: 0,
  link: null,
  leaderLostAt: null,
  content: { items: [], total: 0, bytes: 0 },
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
  lastEventAt: 0,
  updated: false,
};

let state = EMPTY;
const listeners = new Set<() => void>();

export const read = () => state;

export function write(patch: Partial<State>) {
  state = { ...state, ...patch };
  listeners.forEach((listener) => listener());
}

/** Returns the state, and re-renders the component whenever it changes. */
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

/** Returns the current time, and re-renders the component at the given interval. */
export function useNow(milliseconds = 1000): number {
  const [now, tick] = useState(Date.now());
  useEffect(() => {
    const timer = setInterval(() => tick(Date.now()), milliseconds);
    return () => clearInterval(timer);
  }, [milliseconds]);
  return now;
}

export const self = (state: State) => state.hosts.find((host) => host.self) ?? null;

/** The leader that this host follows, or the first one if there are several. */
export const leaderOf = (state: State) =>
  state.hosts.find((host) => host.id === state.link?.leader) ??
  state.hosts.find((host) => host.leader) ??
  null;

/** Returns a host's name, or the start of its ID if the host is not in this group. */
export const nameOf = (state: State, id: string) =>
  state.hosts.find((host) => host.id === id)?.name ?? `${id.slice(0, 10)} …`;

/** The installed modules that have a UI or documentation; undefined until the agent has listed them. */
export const uiModules = (state: State) => (state.topics.ui as Items<UiModuleView> | undefined)?.items;

/** The problems that no single host is responsible for, with outages first. */
export const siteProblems = (state: State) =>
  (state.topics['site-problems'] as Items<SiteProblem> | undefined)?.items ?? [];

/** The documentation pages of all modules, sorted by title. */
export const documents = (state: State) =>
  (uiModules(state) ?? []).flatMap((module) => module.documents).sort((a, b) => a.title.localeCompare(b.title));

/** Returns an error message if the signed-in user lacks the required role, or null otherwise. */
export function needsRole(state: State, needed: UserRole): string | null {
  const own = ROLES.findIndex((role) => role === state.session?.role);
  return own >= ROLES.indexOf(needed) ? null : `This requires the ${needed} role. Ask an admin.`;
}

/** Whether the user may deploy code to the hosts and roll it back. */
export const mayDeploy = (state: State) => needsRole(state, 'deployer') === null;

/** Returns an actor's display name. The audit log identifies a host actor by its ID. */
export const actorName = (state: State, name: string) =>
  state.hosts.find((host) => host.id === name)?.name ?? name;

const UNREACHABLE = 5; // seconds without a heartbeat, the same threshold that the agents use

/** Returns the number of seconds for which the leader has been unreachable, or 0 if this is below the threshold. */
export function leaderLost(state: State): number {
  if (state.leaderLostAt === null) return 0;
  const lost = (performance.now() - state.leaderLostAt) / 1000;
  return lost < UNREACHABLE ? 0 : lost;
}

/** Describes which control-plane nodes are unreachable and since when. Empty until the agent reports the outage. */
export function majorityLost({ leader }: State): string {
  const refusal = leader?.cannotStart;
  return refusal?.code === 'majority-lost' ? sentence(refusal.detail) : '';
}

export type GroupRole = 'standalone' | 'leader' | 'follower';

export function groupRole(state: State): GroupRole {
  if (state.link?.follower) return 'follower';
  return state.leader?.leading ? 'leader' : 'standalone';
}
