import { useEffect, useState } from 'preact/hooks';
import { pollWhile } from '../polling';
import type { Plan, Problem, Reason } from '../api';
import { sentence } from '../format';
import { call } from '../http';
import { Fact } from './Fact';
import { Notice, ProblemNotice, Loading } from './Notice';

/** A REST call that makes changes. With `dryRun=true`, it returns a plan instead. */
export interface Call {
  method: 'POST' | 'PATCH' | 'DELETE';
  path: string;
  body?: unknown;
  /** Why the call cannot be made yet, for example because a selection is missing. */
  open?: string | null;
  /** Whether the user types the body. If so, the plan is loaded only after a pause in typing. */
  typed?: boolean;
}

const TYPING_PAUSE_MS = 500;

export type Planned = DryRun<Plan>;

/** Returns the plan for a call, or null while it is loading. */
export function usePlan({ method, path, body, open, typed }: Call): Planned {
  const dry = `${path}${path.includes('?') ? '&' : '?'}dryRun=true`;
  const key = open ? null : `${method} ${dry} ${JSON.stringify(body)}`;
  return useDryRun<Plan>(key, (more) => call<Plan>(method, dry, body, more), typed ? TYPING_PAUSE_MS : 0);
}

interface Refusable {
  refused: Reason | null;
}

/** A plan, the error that prevented it from loading, or null while it is loading. */
export type DryRun<T> = T | { failed: Problem } | null;

/**
 * Loads a plan, and reloads it for as long as the action is refused. The cause may be temporary, such as a host that is
 * still syncing.
 *
 * @param key identifies the planned action; if null, nothing is loaded yet
 * @param request performs the dry run with the given extra headers
 * @param delayMs how long the key must stay the same before the plan is loaded
 */
export function useDryRun<T extends Refusable>(
  key: string | null,
  request: (more: Record<string, string>) => Promise<T>,
  delayMs = 0,
): DryRun<T> {
  const [planned, setPlanned] = useState<DryRun<T>>(null);
  useEffect(() => {
    setPlanned(null);
    if (key === null) return;
    const load = () =>
      pollWhile(request, (found) => {
        setPlanned(found);
        return Boolean(whyNot(found));
      });
    if (delayMs === 0) return load();
    let stop = () => clearTimeout(timer);
    const timer = setTimeout(() => void (stop = load()), delayMs);
    return () => stop();
  }, [key]);
  return planned;
}

/** Returns the reason the planned action cannot run, or null if there is none. */
export function whyNot(planned: DryRun<Refusable>, open?: string | null) {
  if (open) return open;
  if (planned === null) return 'The changes are still being calculated.';
  if ('failed' in planned) return `${planned.failed.title}.`;
  return planned.refused;
}

export function PlannedRows({ planned }: { planned: Planned }) {
  if (planned === null) {
    return <Loading text="Calculating the changes" />;
  }
  if ('failed' in planned) return <ProblemNotice problem={planned.failed} />;
  return <PlanRows plan={planned} />;
}

function PlanRows({ plan }: { plan: Plan }) {
  return (
    <div class="plan">
      {plan.missing?.length ? <Missing plan={plan} /> : <ProblemNotice problem={plan.refused} />}
      {plan.warnings?.map((warning) => (
        <Notice kind="warn">{warning}</Notice>
      ))}
      {plan.changes.length > 0 && (
        <>
          <h3>Planned changes</h3>
          <dl class="facts">
            {plan.changes.map((change) => <Fact name={change.host}>{change.what}</Fact>)}
          </dl>
        </>
      )}
      {plan.stays.length > 0 && (
        <>
          <h3>Not affected</h3>
          <ul class="lines">
            {plan.stays.map((line) => (
              <li>{line}</li>
            ))}
          </ul>
        </>
      )}
    </div>
  );
}

/** Lists all unmet requirements together, so that the user does not discover them one at a time. */
function Missing({ plan }: { plan: Plan }) {
  return (
    <Notice kind="bad">
      <strong>Unmet requirements</strong>
      <ul class="missing">
        {plan.missing?.map(({ host, reason }) => (
          <li>
            {host && <b>{host}: </b>}
            {sentence(reason.title)} {sentence(reason.detail)}{' '}
            <span class="fix">{reason.fix}</span>
          </li>
        ))}
      </ul>
    </Notice>
  );
}
