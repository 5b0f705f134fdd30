// Shares GET requests between components. A browser has only six connections to a host, so slow requests must not
// accumulate: each path has at most one request in flight, and none while no component reads it.
import type { Problem } from './api';
import { call, problem, UNATTENDED } from './http';

/** A host that has lost power never responds, which would stop the polling for good. */
const POLL_TIMEOUT_MS = 30_000;

type Result = { body: unknown } | { failed: Problem };

interface Reader {
  onResult: (result: Result) => void;
  /** The pause between a response and the next request. Without it, the reader does not poll. */
  everyMs?: number;
}

interface Resource {
  path: string;
  readers: Reader[];
  inFlight: AbortController | null;
  /** Settles when the newest request has ended. */
  newest: Promise<void>;
  /** The timeout of the request in flight, or else the pause before the next request. */
  timer?: ReturnType<typeof setTimeout>;
}

const resources = new Map<string, Resource>();

/** Loads a path, or joins its request in flight. Returns a function that unsubscribes the reader. */
export function subscribe(path: string, reader: Reader): () => void {
  const resource: Resource = resources.get(path) ?? { path, readers: [], inFlight: null, newest: Promise.resolve() };
  resources.set(path, resource);
  resource.readers.push(reader);
  if (!resource.inFlight) void load(resource, {});
  return () => {
    resource.readers = resource.readers.filter((other) => other !== reader);
    if (resource.readers.length > 0) return;
    cancel(resource);
    resources.delete(path);
  };
}

/** Loads a path again if it has readers. Replaces a request in flight, which may predate the caller's change. */
export function reload(path: string): Promise<void> {
  const resource = resources.get(path);
  return resource ? load(resource, {}) : Promise.resolve();
}

function cancel(resource: Resource) {
  clearTimeout(resource.timer);
  resource.inFlight?.abort();
  resource.inFlight = null;
  resource.newest = Promise.resolve();
}

function load(resource: Resource, headers: Record<string, string>): Promise<void> {
  cancel(resource);
  const request = new AbortController();
  resource.inFlight = request;
  if (shortestPause(resource) < Infinity) resource.timer = setTimeout(() => request.abort(), POLL_TIMEOUT_MS);
  const finish = (result: Result) => (resource.inFlight === request ? deliver(resource, result) : resource.newest);
  resource.newest = call('GET', resource.path, undefined, headers, request.signal).then(
    (body) => finish({ body }),
    (error) => finish({ failed: problem(error) }),
  );
  return resource.newest;
}

function deliver(resource: Resource, result: Result) {
  clearTimeout(resource.timer);
  resource.inFlight = null;
  const pause = shortestPause(resource);
  if (pause < Infinity) resource.timer = setTimeout(() => void load(resource, UNATTENDED), pause);
  resource.readers.forEach((reader) => reader.onResult(result));
}

/** Returns Infinity if no reader polls. */
function shortestPause({ readers }: Resource): number {
  return readers.reduce((shortest, reader) => Math.min(shortest, reader.everyMs || Infinity), Infinity);
}
