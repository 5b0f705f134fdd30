import type { Problem } from './api';

const BASE = '/api/v1';

/** An answer that is not a success, told as the agent told it. */
export function refused(problem: Problem): Error {
  return Object.assign(new Error(problem.title), { problem });
}

/** What the agent told with it; null for an error of another kind. */
export function told(error: unknown): Problem | null {
  return error instanceof Error && 'problem' in error ? (error.problem as Problem) : null;
}

/** What every caller needs to know of the host's wall clock, which may be years off. */
let clockOffset = 0;
let csrf = '';
let signedOut = () => {};
let readSession = async () => {};

/** Marks requests that no user asked for: they do not keep a session from idling out. */
export const UNATTENDED = { 'X-Bowline-Unattended': 'yes' };

export const hostNow = () => Date.now() + clockOffset;

export function useCsrf(token: string) {
  csrf = token;
}

export function csrfToken() {
  return csrf;
}

export function onSignedOut(callback: () => void) {
  signedOut = callback;
}

/** Called when a request was refused as cross-site; reads the session that the browser has now. */
export function onCsrfRefused(callback: () => Promise<void>) {
  readSession = callback;
}

/**
 * Does what changes something, and once more if another tab has signed in since: the browser then
 * sends that tab's session, for which this page has another proof to show.
 */
export async function proven<T>(action: () => Promise<T>): Promise<T> {
  const shown = csrf;
  try {
    return await action();
  } catch (error) {
    if (told(error)?.status !== 403) throw error;
    await readSession().catch(() => {}); // what was refused first says more
    if (csrf === shown) throw error;
  }
  return action();
}

export function call<T>(
  method: string,
  path: string,
  body?: unknown,
  more: Record<string, string> = {},
): Promise<T> {
  const action = () => send<T>(method, path, body, more);
  return method === 'GET' ? action() : proven(action);
}

async function send<T>(
  method: string,
  path: string,
  body: unknown,
  more: Record<string, string>,
  signal?: AbortSignal,
): Promise<T> {
  const headers: Record<string, string> = { Accept: 'application/json', ...more };
  const file = body instanceof Blob;
  if (body !== undefined) headers['Content-Type'] = file ? 'application/octet-stream' : 'application/json';
  if (method !== 'GET') headers['X-Bowline-Csrf'] = csrf;
  let response: Response;
  try {
    response = await fetch(BASE + path, {
      method,
      headers,
      body: file || body === undefined ? body : JSON.stringify(body),
      credentials: 'same-origin',
      cache: 'no-store',
      signal,
    });
  } catch {
    throw refused(away());
  }
  readClock(response.headers.get('Date'));
  if (!response.ok) {
    if (response.status === 401 && !path.startsWith('/session')) signedOut();
    const text = await response.text();
    throw refused(problemOf(text, response.status));
  }
  const text = await response.text();
  return (text === '' ? undefined : JSON.parse(text)) as T;
}

export const get = <T>(path: string) => call<T>('GET', path);
/** Reads what a page asks for without its user. */
export const look = <T>(path: string) => call<T>('GET', path, undefined, UNATTENDED);
/** The same with a time limit: a host that lost its power does not answer at all. */
export async function lookBriefly<T>(path: string, milliseconds: number): Promise<T> {
  const stop = new AbortController();
  const timer = setTimeout(() => stop.abort(), milliseconds);
  try {
    return await send<T>('GET', path, undefined, UNATTENDED, stop.signal);
  } finally {
    clearTimeout(timer);
  }
}
export const post = <T>(path: string, body: unknown = {}) => call<T>('POST', path, body);
export const remove = <T>(path: string) => call<T>('DELETE', path);
export const url = (path: string) => BASE + path;

/** Takes the time of the host from the header `Date` of an answer. */
export function readClock(date: string | null) {
  const time = date ? Date.parse(date) : NaN;
  // The header has whole seconds, so smaller differences mean nothing.
  if (!Number.isNaN(time) && Math.abs(time - Date.now() - clockOffset) > 2000) {
    clockOffset = time - Date.now();
  }
}

export function problemOf(text: string, status: number): Problem {
  try {
    const problem = JSON.parse(text) as Problem;
    if (problem.title) return problem;
  } catch {
    // Not a problem document: answered by something in between.
  }
  return {
    type: 'about:blank',
    title: 'The agent gave an unexpected answer',
    status,
    detail: `HTTP status ${status}`,
    fix: 'Try again; if it stays, look at the agent’s log.',
  };
}

export function away(): Problem {
  return {
    type: 'about:blank',
    title: 'This host does not answer',
    status: 0,
    detail: 'The request did not reach the agent.',
    fix: 'Check that the agent runs, and the network in between.',
  };
}

export function problem(error: unknown): Problem {
  return (
    told(error) ?? {
      type: 'about:blank',
      title: 'The Local UI failed',
      status: 0,
      detail: error instanceof Error ? error.message : String(error),
      fix: 'Reload the page.',
    }
  );
}
