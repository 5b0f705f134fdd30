import type { Problem } from './api';

const BASE = '/api/v1';

/** Wraps an error response from the agent in an Error. */
export function refused(problem: Problem): Error {
  return Object.assign(new Error(problem.title), { problem });
}

/** Extracts the agent's error response from an error. Returns null for any other kind of error. */
export function problemIn(error: unknown): Problem | null {
  return error instanceof Error && 'problem' in error ? (error.problem as Problem) : null;
}

/** The offset in milliseconds between the browser's clock and the host's clock, which may be years off. */
let clockOffset = 0;
let csrf = '';
let signedOut = () => {};
let readSession = async () => {};

/** Marks a background request, which does not reset the session's idle timeout. */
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

/** Sets the callback that reloads the browser's current session after a request has failed the CSRF check. */
export function onCsrfRefused(callback: () => Promise<void>) {
  readSession = callback;
}

/**
 * Sends a state-changing request, and retries it once if the CSRF token has changed. This happens when the user signs
 * in from another tab, because all tabs share the session cookie.
 */
export async function withCsrfRetry<T>(action: () => Promise<T>): Promise<T> {
  const sentToken = csrf;
  try {
    return await action();
  } catch (error) {
    if (problemIn(error)?.status !== 403) throw error;
    await readSession().catch(() => {}); // the original error is more useful
    if (csrf === sentToken) throw error;
  }
  return action();
}

export function call<T>(
  method: string,
  path: string,
  body?: unknown,
  more: Record<string, string> = {},
  signal?: AbortSignal,
): Promise<T> {
  const action = () => send<T>(method, path, body, more, signal);
  return method === 'GET' ? action() : withCsrfRetry(action);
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
    throw refused(unreachable());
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
/** Sends a background GET request. */
export const poll = <T>(path: string, signal?: AbortSignal) => call<T>('GET', path, undefined, UNATTENDED, signal);
/** Sends a background GET request with a timeout, because a host that has lost power never responds. */
export async function pollWithTimeout<T>(path: string, milliseconds: number): Promise<T> {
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

/** Updates the clock offset from the `Date` header of a response. */
export function readClock(date: string | null) {
  const time = date ? Date.parse(date) : NaN;
  // The header has a resolution of one second, so ignore small differences.
  if (!Number.isNaN(time) && Math.abs(time - Date.now() - clockOffset) > 2000) {
    clockOffset = time - Date.now();
  }
}

export function problemOf(text: string, status: number): Problem {
  try {
    const problem = JSON.parse(text) as Problem;
    if (problem.title) return problem;
  } catch {
    // The body is not a problem document, so the response probably came from a proxy.
  }
  return {
    type: 'about:blank',
    title: 'Unexpected response from the agent',
    status,
    detail: `HTTP status ${status}`,
    fix: 'Try again. If the problem persists, check the agent’s log.',
  };
}

export function unreachable(): Problem {
  return {
    type: 'about:blank',
    title: 'This host is unreachable',
    status: 0,
    detail: 'The request did not reach the agent.',
    fix: 'Check that the agent is running and that the network is up.',
  };
}

export function problem(error: unknown): Problem {
  return (
    problemIn(error) ?? {
      type: 'about:blank',
      title: 'Unexpected error in the Local UI',
      status: 0,
      detail: error instanceof Error ? error.message : String(error),
      fix: 'Reload the page.',
    }
  );
}
