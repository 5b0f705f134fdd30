import { useEffect, useState } from 'preact/hooks';
import { pollWhile } from '../polling';
import type { Plan, Problem } from '../api';
import { call, problemIn } from '../http';

/** A REST call that makes changes. With `dryRun=true`, it returns a plan instead. */
export interface Call {
  method: 'POST' | 'PUT' | 'PATCH' | 'DELETE';
  path: string;
  body?: unknown;
  /** The body of the dry run, if it needs only a part of `body`. */
  dryRunBody?: unknown;
  headers?: Record<string, string>;
  /** Whether a dry run is too expensive to be repeated automatically. */
  manual?: boolean;
  /** Why the call cannot be made yet, for example because a selection is missing. */
  open?: string | null;
  /** Whether the user types the body. If so, the plan is loaded only after a pause in typing. */
  typed?: boolean;
}

const TYPING_PAUSE_MS = 500;

/** A plan, the error that prevented it from loading, or null while it is loading. */
export type Planned = Plan | { failed: Problem } | null;

/** Returns the plan if it has loaded, and null otherwise. */
export const loaded = (planned: Planned) => (planned && !('failed' in planned) ? planned : null);

/**
 * Loads the plan for a call, and reloads it for as long as the action is refused. The cause may be temporary, such as a
 * host that is still syncing. `execute` makes the call with the fingerprint of that plan. If the plan has changed in
 * the meantime, `execute` fails and the new plan is loaded.
 */
export function usePlan({ method, path, body, dryRunBody = body, headers, open, typed, manual }: Call) {
  const [attempt, setAttempt] = useState(0);
  const [result, setResult] = useState<{ key: string; planned: Planned } | null>(null);
  const key = JSON.stringify([method, path, dryRunBody, headers, open, attempt]);
  const planned = result && result.key === key ? result.planned : null; // never show the plan of an earlier call
  const withQuery = (query: string) => `${path}${path.includes('?') ? '&' : '?'}${query}`;
  useEffect(() => {
    setResult(null);
    if (open) return;
    const load = () =>
      pollWhile(
        (more, signal) => call<Plan>(method, withQuery('dryRun=true'), dryRunBody, { ...headers, ...more }, signal),
        (found) => {
          setResult({ key, planned: found });
          return !manual && Boolean(whyNot(found));
        },
      );
    if (!typed) return load();
    let stop = () => clearTimeout(timer);
    const timer = setTimeout(() => void (stop = load()), TYPING_PAUSE_MS);
    return () => stop();
  }, [key]);
  const reload = () => setAttempt((previous) => previous + 1);
  async function execute<T>(sent: unknown = body): Promise<T> {
    try {
      return await call<T>(method, withQuery(`plan=${loaded(planned)?.fingerprint ?? ''}`), sent, headers);
    } catch (error) {
      if (problemIn(error)?.type.endsWith('plan-changed')) reload();
      throw error;
    }
  }
  return { planned, execute, reload };
}

/** Returns the reason the planned action cannot run, or null if there is none. */
export function whyNot(planned: Planned, open?: string | null) {
  if (open) return open;
  if (planned === null) return 'The changes are still being calculated.';
  if ('failed' in planned) return `${planned.failed.title}.`;
  return planned.refused;
}
