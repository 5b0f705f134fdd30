import { useState } from 'preact/hooks';
import { many } from '../../format';
import { Confirm } from '../../parts/Dialog';
import { Choice, Field } from '../../parts/Field';
import { ProblemNotice, Loading } from '../../parts/Notice';
import { useDryRun, whyNot, type DryRun } from '../../parts/Planned';
import { useStore } from '../../store';
import type { UpdatePlan } from '../../updates';
import { start, plan, type RolloutRequest } from './actions';
import { Change, effectOf, GradeChip, shortFeature } from './Parts';

interface Props {
  request: RolloutRequest;
  /**
   * The release or plug-in name. A rollback uses the plan's title instead, because the rollout being undone might not
   * be the newest one.
   */
  title?: string;
  onClose: () => void;
}

/** Previews a rollout: what will change, the order of the hosts, and what is kept. Confirming starts the rollout. */
export function PlanDialog({ request: given, title, onClose }: Props) {
  const [first, setFirst] = useState('');
  const request = 'release' in given && first ? { ...given, first: [first] } : given;
  const planned = useDryRun<UpdatePlan>(JSON.stringify(request), (more) => plan(request, more));
  const forward = 'release' in request;
  const [failures, setFailures] = useState('0');
  const invalid = /^\d{1,6}$/.test(failures) ? null : 'Enter the number of hosts that may fail.';
  return (
    <Confirm
      title={'back' in request ? rollbackTitle(planned) : `${forward ? 'Roll out' : 'Remove'} ${title}?`}
      danger={!forward}
      reason={whyNot(planned, invalid)}
      action={() => start(forward ? { ...request, maxFailures: Number(failures) } : request)}
      onClose={onClose}
      wide
    >
      {planned === null && <Loading text="Calculating the changes" />}
      {planned && 'failed' in planned && <ProblemNotice problem={planned.failed} />}
      {planned && 'steps' in planned && <Rows plan={planned} request={request} />}
      {forward && <FirstHost value={first} onChange={setFirst} />}
      {forward && (
        <Field
          label="Hosts that may fail"
          value={failures}
          onInput={setFailures}
          hint="If a host fails, it rolls back automatically. The rollout stops if this limit is exceeded."
        />
      )}
    </Confirm>
  );
}

function rollbackTitle(planned: DryRun<UpdatePlan>): string {
  if (!planned || 'failed' in planned) return 'Roll back?';
  return `Roll back “${planned.title.replace(/^rollback of /, '')}”?`;
}

function FirstHost({ value, onChange }: { value: string; onChange: (id: string) => void }) {
  const options: Record<string, string> = { '': 'Let Bowline choose' };
  useStore().hosts.forEach((host) => (options[host.id] = host.name));
  return <Choice label="First host" value={value} options={options} onPick={onChange} />;
}

function summary(plan: UpdatePlan, request: RolloutRequest): string {
  const hosts = many(plan.steps.length, 'host');
  if ('back' in request) return `${hosts} will return to the previous release. `;
  if ('remove' in request) return `${request.remove} will be removed from ${hosts}. `;
  return `${plan.title} will be installed on ${hosts}. `;
}

function Rows({ plan, request }: { plan: UpdatePlan; request: RolloutRequest }) {
  return (
    <div class="plan">
      <ProblemNotice problem={plan.refused} />
      <p>
        {summary(plan, request)}
        {plan.parts.length > 0 && effectOf(plan.grade)}
      </p>
      {plan.parts.length > 0 && (
        <>
          <h3>Planned changes</h3>
          <ul class="parts boxed">
            {plan.parts.map((part) => (
              <li key={part.feature}>
                <span title={part.feature}>{shortFeature(part.feature)}</span>{' '}
                <Change part={part} /> <GradeChip grade={part.grade} />
              </li>
            ))}
          </ul>
        </>
      )}
      {plan.restarts.length > 0 && (
        <p>Also restarts: {plan.restarts.map(shortFeature).join(', ')}.</p>
      )}
      {plan.steps.length > 0 && (
        <>
          <h3>Rollout order</h3>
          <ol class="waves">
            {waves(plan.steps).map(([wave, steps]) => (
              <li>
                <span class="wave-name">{waveName(wave)}</span>
                <span>
                  {steps.map((step) => (
                    <span class="wave-host">
                      {step.name}
                      {step.note && <span class="cell-why">{step.note}</span>}
                    </span>
                  ))}
                </span>
              </li>
            ))}
          </ol>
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

export const waveName = (wave: number) => (wave === 0 ? 'Canary' : `Wave ${wave}`);

/** Groups the rows by wave, in order. The hosts in one wave update at the same time. */
export function waves<T extends { wave: number }>(rows: T[]): [number, T[]][] {
  const found = new Map<number, T[]>();
  rows.forEach((row) => {
    const wave = found.get(row.wave);
    if (wave) wave.push(row);
    else found.set(row.wave, [row]);
  });
  return Array.from(found);
}
