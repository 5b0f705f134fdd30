import type { Problem } from './api';
import { problem, UNATTENDED } from './http';

const POLL_MS = 2000;

/**
 * Sends a request, and repeats it after a delay for as long as `onResult` returns true. Returns a function that stops
 * the polling; `onResult` is not called after that.
 *
 * @param request receives extra headers, which mark the repeated requests as background requests, and a signal
 *   that aborts the request when the polling stops
 */
export function pollWhile<T extends object>(
  request: (more: Record<string, string>, signal: AbortSignal) => Promise<T>,
  onResult: (found: T | { failed: Problem }) => boolean,
  pause = POLL_MS,
): () => void {
  let timer: ReturnType<typeof setTimeout> | undefined;
  let active = true;
  const stop = new AbortController();
  const next = async (more: Record<string, string>) => {
    const found = await request(more, stop.signal).catch((error) => ({ failed: problem(error) }));
    if (active && onResult(found)) timer = setTimeout(() => void next(UNATTENDED), pause);
  };
  void next({});
  return () => {
    active = false;
    stop.abort();
    clearTimeout(timer);
  };
}
