import { useEffect, useRef, useState } from 'preact/hooks';
import type { Problem } from './api';
import { get, poll, problem } from './http';
import { useStore } from './store';

/**
 * Fetches a REST path when the component mounts or the path changes. Returns the response (null until it arrives), the
 * error of the last request, and a function that fetches the path again.
 *
 * @param everyMs the polling interval, if any; polling does not keep the session alive
 */
export function useGet<T>(path: string, everyMs?: number): [T | null, Problem | null, () => Promise<void>] {
  const [value, show] = useState<T | null>(null);
  const [failed, fail] = useState<Problem | null>(null);
  const newest = useRef(0); // responses may arrive out of order
  const applied = useRef(0);
  const read = async (request = get<T>) => {
    const number = ++newest.current;
    const response = await request(path).then(
      (body) => ({ body }),
      (error) => ({ failed: problem(error) }),
    );
    if (number < applied.current) return;
    applied.current = number;
    if ('body' in response) show(response.body);
    fail('failed' in response ? response.failed : null);
  };
  useEffect(() => {
    applied.current = newest.current + 1; // ignore responses for the previous path
    show(null);
    fail(null);
    void read();
    const timer = everyMs ? setInterval(() => void read(poll<T>), everyMs) : undefined;
    return () => clearInterval(timer);
  }, [path]);
  return [value, failed, () => read()];
}

/** Calls {@link useGet} every five seconds, for data that has no event topic. */
export const usePolled = <T>(path: string) => useGet<T>(path, 5000);

/** A request can block on a lost host, so a status expires after three polls without a response. */
const MAX_AGE_MS = 15_000;

/** Polls a status. If `stale` is true, the value is only the last known one, and must not be shown in green. */
export function useStatus<T>(path: string) {
  const [status, failed, reload] = usePolled<T>(path);
  const { connected } = useStore();
  const [expired, setExpired] = useState(false);
  useEffect(() => {
    setExpired(false);
    const timer = setTimeout(() => setExpired(true), MAX_AGE_MS);
    return () => clearTimeout(timer);
  }, [status]);
  return { status, failed, stale: failed !== null || !connected || expired, reload };
}

type RunningAction = [busy: boolean, failed: Problem | null, begin: () => void];

/**
 * Tracks an action that the user starts.
 *
 * @param onDone called on success, unless the component has been unmounted in the meantime
 */
export function useAction(action: () => Promise<unknown>, onDone?: () => void): RunningAction {
  const [busy, setBusy] = useState(false);
  const [failed, setFailed] = useState<Problem | null>(null);
  const shown = useRef(true);
  useEffect(() => () => void (shown.current = false), []);
  const begin = async () => {
    setBusy(true);
    setFailed(null);
    try {
      await action();
      if (shown.current) onDone?.(); // otherwise it could close the dialog that replaced this one
    } catch (error) {
      setFailed(problem(error));
    }
    setBusy(false);
  };
  return [busy, failed, () => void begin()];
}
