import { useEffect, useState } from 'preact/hooks';
import type { Problem } from '../../api';
import type { Setting, StaleSetting, Values } from '../../config';
import { problem } from '../../http';
import { ActionDialog } from '../../parts/Dialog';
import { Fact } from '../../parts/Fact';
import { Notice, ProblemNotice } from '../../parts/Notice';
import { loaded, usePlan, whyNot } from '../../parts/Planned';
import { PlanView } from '../../parts/PlanView';
import { after } from './actions';
import { SettingInput } from './SettingInput';
import { ScopeChip, Texts } from './Texts';

interface Props {
  /** The setting as it was when the dialog opened. Incoming events do not change it while the user is editing. */
  setting: Setting;
  onClose: () => void;
}

/** Edits a setting in three steps: fill in the form, review the changes and affected hosts, then apply. */
export function SettingDialog({ setting, onClose }: Props) {
  const [read, reread] = useState(setting);
  const [draft, setDraft] = useState<Values>({});
  const [reviewing, setReviewing] = useState(false);
  const { planned, execute } = usePlan({
    method: 'PUT',
    path: `/config/${read.pid}`,
    body: { values: withoutBlanks(draft) },
    headers: { 'If-Match': `"${read.revision}"` }, // detects changes that were made while the form was open
    open: reviewing ? null : 'Review the change first.',
  });
  const [busy, setBusy] = useState(false);
  const [failed, fail] = useState<Problem | null>(null);
  const plan = loaded(planned);
  const backToForm = (refusal: Problem) => {
    if (isStale(refusal)) reread(refusal.current);
    setReviewing(false);
    fail(refusal);
  };
  useEffect(() => {
    if (planned && 'failed' in planned) backToForm(planned.failed);
  }, [planned]);
  const review = () => {
    fail(null);
    setReviewing(true);
  };
  const apply = async () => {
    setBusy(true);
    try {
      await execute();
      await after();
      onClose();
    } catch (error) {
      backToForm(problem(error));
    }
    setBusy(false);
  };
  return (
    <ActionDialog
      wide
      title={read.name}
      verb={plan ? 'Apply' : 'Review'}
      reason={plan && (whyNot(plan) ?? (plan.changes.length ? null : 'No changes.'))}
      busy={busy || (reviewing && !plan)}
      onAction={plan ? apply : review}
      onBack={plan ? () => setReviewing(false) : undefined}
      onClose={onClose}
    >
      <div class="setting-intro">
        <ScopeChip scope={read.scope} />
        <p class="hint">{read.help}</p>
      </div>
      {failed && isStale(failed) ? <Stale stale={failed} /> : <ProblemNotice problem={failed} />}
      {plan ? (
        <PlanView planned={plan} />
      ) : (
        read.fields.map((field) => (
          <SettingInput
            key={field.id}
            field={field}
            values={read.values[field.id] ?? []}
            draft={draft[field.id]}
            onInput={(values) => setDraft({ ...draft, [field.id]: values })}
          />
        ))
      )}
    </ActionDialog>
  );
}

/** Removes blank lines from the values. */
const withoutBlanks = (draft: Values): Values =>
  Object.fromEntries(
    Object.entries(draft).flatMap(([field, values]) =>
      values ? [[field, values.filter((value) => value.trim() !== '')]] : [],
    ),
  );

const isStale = (refusal: Problem): refusal is StaleSetting => 'current' in refusal;

/** Shows a conflict by placing the values that someone else has saved next to the user's own. */
function Stale({ stale }: { stale: StaleSetting }) {
  return (
    <Notice kind="warn">
      <strong>{stale.title}</strong>
      <dl class="facts">
        {Object.entries(stale.wanted).map(([field, values]) => (
          <Fact name={stale.current.fields.find((one) => one.id === field)?.name ?? field}>
            Current: <Texts values={stale.current.values[field] ?? []} />
            Yours: <Texts values={values ?? []} />
          </Fact>
        ))}
      </dl>
      <p class="fix">Your change was not saved. To overwrite the current values, click “Review” again.</p>
    </Notice>
  );
}
