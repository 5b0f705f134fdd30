import { useEffect, useRef, useState } from 'preact/hooks';
import type { Problem } from './api';
import { get, look, problem } from './http';

/**
 * Reads a REST path when the component appears or the path changes. Returns the answer (null until
 * it arrives), the problem of the last request, and a function that reads the path again.
 *
 * @param everyMs also read it at this interval; these requests do not keep the session alive
 */
export function useGet<T>(path: string, everyMs?: number): [T | null, Problem | null, () => Promise<void>] {
  const [value, show] = useState<T | null>(null);
  const [failed, fail] = useState<Problem | null>(null);
  const newest = useRef(0); // answers may overtake each other
  const taken = useRef(0);
  const read = async (request = get<T>) => {
    const number = ++newest.current;
    const answer = await request(path).then(
      (body) => ({ body }),
      (error) => ({ failed: problem(error) }),
    );
    if (number < taken.current) return;
    taken.current = number;
    if ('body' in answer) show(answer.body);
    fail('failed' in answer ? answer.failed : null);
  };
  useEffect(() => {
    taken.current = newest.current + 1; // drops answers for the previous path
    show(null);
    fail(null);
    void read();
    const timer = everyMs ? setInterval(() => void read(look<T>), everyMs) : undefined;
    return () => clearInterval(timer);
  }, [path]);
  return [value, failed, () => read()];
}

/** {@link useGet} every five seconds, for data that has no event topic. */
export const usePolled = <T>(path: string) => useGet<T>(path, 5000);

type RunningAction = [busy: boolean, failed: Problem | null, begin: () => void];

/**
 * Tracks an action that the user starts.
 *
 * @param onDone called after a success, unless the component has been removed in the meantime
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
