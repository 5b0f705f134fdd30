import { useState } from 'preact/hooks';
import type { Problem } from '../../api';
import type { Setting, SettingPlan, StaleSetting, Values } from '../../config';
import { problem } from '../../http';
import { ActionDialog } from '../../parts/Dialog';
import { Fact } from '../../parts/Fact';
import { Notice, ProblemNotice } from '../../parts/Notice';
import { change, plan } from './actions';
import { NotApplied } from './NotApplied';
import { SettingInput } from './SettingInput';
import { Differences, ScopeChip, Texts } from './Texts';

interface Props {
  /** The setting as it was when the dialog opened. Incoming events do not change it while the user is editing. */
  setting: Setting;
  onClose: () => void;
}

/** Edits a setting in three steps: fill in the form, review the changes and affected hosts, then apply. */
export function SettingDialog({ setting, onClose }: Props) {
  const [read, reread] = useState(setting);
  const [draft, setDraft] = useState<Values>({});
  const [planned, show] = useState<SettingPlan | null>(null);
  const [busy, setBusy] = useState(false);
  const [failed, fail] = useState<Problem | null>(null);
  const attempt = async (action: () => Promise<unknown>) => {
    setBusy(true);
    fail(null);
    try {
      await action();
    } catch (error) {
      const refusal = problem(error);
      if (isStale(refusal)) reread(refusal.current);
      show(null);
      fail(refusal);
    }
    setBusy(false);
  };
  const review = () =>
    attempt(async () => {
      const found = await plan(read.pid, withoutBlanks(draft));
      show(found);
    });
  const apply = () =>
    attempt(async () => {
      await change(read.pid, withoutBlanks(draft), read.revision);
      onClose();
    });
  return (
    <ActionDialog
      wide
      title={read.name}
      verb={planned ? 'Apply' : 'Review'}
      reason={planned && (planned.refused ?? (planned.fields.length ? null : 'No changes.'))}
      busy={busy}
      onAction={planned ? apply : review}
      onBack={planned ? () => show(null) : undefined}
      onClose={onClose}
    >
      <div class="setting-intro">
        <ScopeChip scope={read.scope} />
        <p class="hint">{read.help}</p>
      </div>
      {failed && isStale(failed) ? <Stale stale={failed} /> : <ProblemNotice problem={failed} />}
      {planned ? (
        <Review planned={planned} />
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

function Review({ planned }: { planned: SettingPlan }) {
  return (
    <div class="plan">
      <h3>Planned changes</h3>
      {planned.fields.length > 0 ? <Differences fields={planned.fields} /> : <p>No changes.</p>}
      <h3>Affected hosts</h3>
      <p>{planned.hosts.join(', ')}</p>
      <NotApplied plan={planned} />
    </div>
  );
}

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
