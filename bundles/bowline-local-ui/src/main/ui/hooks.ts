import { useEffect, useLayoutEffect, useRef, useState } from 'preact/hooks';
import type { Problem } from './api';
import { problem } from './http';
import { reload as reloadPath, subscribe } from './resources';
import { useStore } from './store';

/**
 * Fetches a REST path when the component mounts or the path changes. Returns the response (null until it arrives), the
 * error of the last request, and a function that fetches the path again. Components that read the same path share
 * the response, so they must not modify it.
 *
 * @param everyMs the pause between polls, if any; polling does not keep the session alive
 */
export function useGet<T>(path: string, everyMs?: number): [T | null, Problem | null, () => Promise<void>] {
  const [value, show] = useState<T | null>(null);
  const [failed, fail] = useState<Problem | null>(null);
  // A plain effect would send the request only after the next frame.
  useLayoutEffect(() => {
    show(null);
    fail(null);
    return subscribe(path, {
      everyMs,
      onResult: (result) => {
        if ('body' in result) show(result.body as T);
        fail('failed' in result ? result.failed : null);
      },
    });
  }, [path]);
  return [value, failed, () => reloadPath(path)];
}

/** Calls {@link useGet} every five seconds, for data that has no event topic. */
export const usePolled = <T>(path: string) => useGet<T>(path, 5000);

/** A request can block on a lost host, so a status expires after three polling intervals without a response. */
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

/** Calls `action` whenever `value` has changed, but not when the component mounts. */
export function useChange(value: unknown, action: () => unknown) {
  const seen = useRef(value);
  useEffect(() => {
    if (seen.current !== value) action();
    seen.current = value;
  }, [value]);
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
