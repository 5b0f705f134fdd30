import { useEffect, useState } from 'preact/hooks';
import { askAgain } from '../again';
import type { Plan, Problem, Reason } from '../api';
import { sentence } from '../format';
import { call } from '../http';
import { Fact } from './Fact';
import { Notice, ProblemNotice, Loading } from './Notice';

/** A call that does something; with `dryRun=true` it tells what it would do. */
export interface Call {
  method: 'POST' | 'DELETE';
  path: string;
  body?: unknown;
  /** Why it cannot be asked yet, where something has to be chosen first. */
  open?: string | null;
}

export type Planned = Look<Plan>;

/** What that call would do; null while that is being found out. */
export function usePlan({ method, path, body, open }: Call): Planned {
  const dry = `${path}${path.includes('?') ? '&' : '?'}dryRun=true`;
  const key = open ? null : `${method} ${dry} ${JSON.stringify(body)}`;
  return useLook<Plan>(key, (more) => call<Plan>(method, dry, body, more));
}

interface Refusable {
  refused: Reason | null;
}

/** What is planned, or why it could not be found out. */
export type Look<T> = T | { failed: Problem } | null;

/**
 * Looks at a plan, and again while something is in the way: a host that was to be waited for is
 * Synced some time.
 *
 * @param key names what is planned; null: nothing yet
 * @param look is given the headers of its request
 */
export function useLook<T extends Refusable>(
  key: string | null,
  look: (more: Record<string, string>) => Promise<T>,
): Look<T> {
  const [planned, setPlanned] = useState<Look<T>>(null);
  useEffect(() => {
    setPlanned(null);
    if (key === null) return;
    return askAgain(look, (found) => {
      setPlanned(found);
      return Boolean(whyNot(found));
    });
  }, [key]);
  return planned;
}

/** Why what is planned cannot be done. */
export function whyNot(planned: Look<Refusable>, open?: string | null) {
  if (open) return open;
  if (planned === null) return 'What would change is being looked at.';
  if ('failed' in planned) return `${planned.failed.title}.`;
  return planned.refused;
}

export function PlannedRows({ planned }: { planned: Planned }) {
  if (planned === null) {
    return <Loading text="Looking at what would change" />;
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
          <h3>What changes</h3>
          <dl class="facts">
            {plan.changes.map((change) => <Fact name={change.host}>{change.what}</Fact>)}
          </dl>
        </>
      )}
      {plan.stays.length > 0 && (
        <>
          <h3>What stays</h3>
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

/** Everything that is missing at once, so that nobody learns of it one by one. */
function Missing({ plan }: { plan: Plan }) {
  return (
    <Notice kind="bad">
      <strong>What is missing</strong>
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
