import { useState } from 'preact/hooks';
import type { Problem } from '../../api';
import type { Setting, SettingPlan, StaleSetting, Values } from '../../config';
import { problem } from '../../http';
import { ActionDialog } from '../../parts/Dialog';
import { Fact } from '../../parts/Fact';
import { Notice, ProblemNotice } from '../../parts/Notice';
import { change, plan } from './actions';
import { SettingInput } from './SettingInput';
import { Differences, ScopeChip, Texts } from './Texts';

interface Props {
  /** As it was when the dialog was opened: an event does not change it during the edit. */
  setting: Setting;
  onClose: () => void;
}

/** The form of a setting, then what would differ and on which hosts, then it is applied. */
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
      const why = problem(error);
      if (isStale(why)) reread(why.current);
      show(null);
      fail(why);
    }
    setBusy(false);
  };
  const review = () =>
    attempt(async () => {
      const found = await plan(read.pid, wanted(draft));
      show(found);
    });
  const apply = () =>
    attempt(async () => {
      await change(read.pid, wanted(draft), read.revision);
      onClose();
    });
  return (
    <ActionDialog
      wide
      title={read.name}
      verb={planned ? 'Apply' : 'Review'}
      reason={planned && (planned.refused ?? (planned.fields.length ? null : 'Nothing differs.'))}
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

/** Without the empty lines that people leave. */
const wanted = (draft: Values): Values =>
  Object.fromEntries(
    Object.entries(draft).flatMap(([field, values]) =>
      values ? [[field, values.filter((value) => value.trim() !== '')]] : [],
    ),
  );

const isStale = (why: Problem): why is StaleSetting => 'current' in why;

function Review({ planned }: { planned: SettingPlan }) {
  return (
    <div class="plan">
      <h3>What changes</h3>
      {planned.fields.length > 0 ? <Differences fields={planned.fields} /> : <p>Nothing differs.</p>}
      <h3>Where</h3>
      <p>{planned.hosts.join(', ')}</p>
    </div>
  );
}

/** Both versions: what somebody else has set, and what was to be set here. */
function Stale({ stale }: { stale: StaleSetting }) {
  return (
    <Notice kind="warn">
      <strong>{stale.title}</strong>
      <dl class="facts">
        {Object.entries(stale.wanted).map(([field, values]) => (
          <Fact name={stale.current.fields.find((one) => one.id === field)?.name ?? field}>
            now <Texts values={stale.current.values[field] ?? []} />
            yours <Texts values={values ?? []} />
          </Fact>
        ))}
      </dl>
      <p class="fix">Nothing was overwritten. Review once more if yours is to count.</p>
    </Notice>
  );
}
