import type { Plan, PlanChange } from '../api';
import { sentence, withLocalTimes } from '../format';
import { Fact } from './Fact';
import { Loading, Notice, ProblemNotice } from './Notice';
import type { Planned } from './Planned';

/** Shows a plan, or why it is not available. The surrounding dialog shows the title. */
export function PlanView({ planned }: { planned: Planned }) {
  if (planned === null) return <Loading text="Calculating the changes" />;
  if ('failed' in planned) return <ProblemNotice problem={planned.failed} />;
  const sections = Array.from(new Set(planned.changes.map((change) => change.section)));
  return (
    <div class="plan">
      <Missing plan={planned} />
      <Consents plan={planned} />
      {planned.warnings.map((warning) => (
        <Notice kind="warn">{sentence(withLocalTimes(warning))}</Notice>
      ))}
      {sections.map((section) => (
        <>
          <h3>{section || 'Planned changes'}</h3>
          <Changes changes={planned.changes.filter((change) => change.section === section)} />
        </>
      ))}
      {planned.stays.length > 0 && (
        <>
          <h3>Not affected</h3>
          <ul class="lines">
            {planned.stays.map((line) => (
              <li>{line}</li>
            ))}
          </ul>
        </>
      )}
    </div>
  );
}

function Consents({ plan }: { plan: Plan }) {
  if (plan.consents.length === 0) return null;
  return (
    <Notice kind="warn">
      <strong>By confirming, you accept these risks</strong>
      <ul class="lines">
        {plan.consents.map(({ what }) => (
          <li>{sentence(what)}</li>
        ))}
      </ul>
    </Notice>
  );
}

/** Uses two columns if every change has a subject, and a list otherwise. */
function Changes({ changes }: { changes: PlanChange[] }) {
  // A change with a subject can quote a value, which must stay as it is.
  const text = ({ subject, what, note }: PlanChange) => (
    <>
      <Expandable text={(subject ? what : withLocalTimes(what)).replace(' -> ', ' → ')} />
      {note && <span class="hint"> ({withLocalTimes(note)})</span>}
    </>
  );
  if (changes.every((change) => change.subject)) {
    return (
      <dl class="facts">
        {changes.map((change) => (
          <Fact name={change.subject}>{text(change)}</Fact>
        ))}
      </dl>
    );
  }
  return (
    <ul class="lines">
      {changes.map((change) => (
        <li>
          {change.subject && <b>{change.subject}: </b>}
          {text(change)}
        </li>
      ))}
    </ul>
  );
}

const LONG_TEXT = 600; // characters
const SUMMARY = 80; // characters

/** Collapses a long text, such as a certificate. */
function Expandable({ text }: { text: string }) {
  if (text.length <= LONG_TEXT) return <>{text}</>;
  return (
    <details>
      <summary>{text.slice(0, SUMMARY)}…</summary>
      {text}
    </details>
  );
}

/** Lists all unmet requirements together, so that the user does not discover them one at a time. */
function Missing({ plan }: { plan: Plan }) {
  if (plan.missing.length <= 1 && !plan.missing[0]?.host) return <ProblemNotice problem={plan.refused} />;
  return (
    <Notice kind="bad">
      <strong>Unmet requirements</strong>
      <ul class="missing">
        {plan.missing.map(({ host, reason }) => (
          <li>
            {host && <b>{host}: </b>}
            {sentence(reason.title)} {sentence(reason.detail)} <span class="fix">{reason.fix}</span>
          </li>
        ))}
      </ul>
    </Notice>
  );
}
