import { useState } from 'preact/hooks';
import { many } from '../../format';
import { Confirm } from '../../parts/Dialog';
import { Choice, Field } from '../../parts/Field';
import { ProblemNotice, Loading } from '../../parts/Notice';
import { useLook, whyNot, type Look } from '../../parts/Planned';
import { useStore } from '../../store';
import type { UpdatePlan } from '../../updates';
import { order, plan, type Asked } from './actions';
import { Change, effectOf, GradeChip, shortFeature } from './Parts';

interface Props {
  asked: Asked;
  /** What is rolled out or removed. What is gone back from the plan tells: not always the newest rollout. */
  title?: string;
  onClose: () => void;
}

/** What a rollout will change, in which order of hosts, and what stays; Confirm orders it. */
export function PlanDialog({ asked: given, title, onClose }: Props) {
  const [first, setFirst] = useState('');
  const asked = 'release' in given && first ? { ...given, first: [first] } : given;
  const planned = useLook<UpdatePlan>(JSON.stringify(asked), (more) => plan(asked, more));
  const forward = 'release' in asked;
  const [failures, setFailures] = useState('0');
  const unclear = /^\d{1,6}$/.test(failures) ? null : 'Say on how many hosts it may fail.';
  return (
    <Confirm
      title={'back' in asked ? backFrom(planned) : `${forward ? 'Roll out' : 'Remove'} ${title}?`}
      danger={!forward}
      reason={whyNot(planned, unclear)}
      action={() => order(forward ? { ...asked, maxFailures: Number(failures) } : asked)}
      onClose={onClose}
      wide
    >
      {planned === null && <Loading text="Looking at what would change" />}
      {planned && 'failed' in planned && <ProblemNotice problem={planned.failed} />}
      {planned && 'steps' in planned && <Rows plan={planned} asked={asked} />}
      {forward && <FirstHost value={first} onChange={setFirst} />}
      {forward && (
        <Field
          label="Hosts that may fail"
          value={failures}
          onInput={setFailures}
          hint="Each goes back by itself. One more than that stops the rollout."
        />
      )}
    </Confirm>
  );
}

function backFrom(planned: Look<UpdatePlan>): string {
  if (!planned || 'failed' in planned) return 'Roll back?';
  return `Roll back “${planned.title.replace(/^back from /, '')}”?`;
}

function FirstHost({ value, onChange }: { value: string; onChange: (id: string) => void }) {
  const options: Record<string, string> = { '': 'Let Bowline choose' };
  useStore().hosts.forEach((host) => (options[host.id] = host.name));
  return <Choice label="First host" value={value} options={options} onPick={onChange} />;
}

function summary(plan: UpdatePlan, asked: Asked): string {
  const hosts = many(plan.steps.length, 'host');
  if ('back' in asked) return `All ${hosts} of the group go back to what they had before. `;
  if ('remove' in asked) return `${asked.remove} is taken off ${hosts}. `;
  return `${plan.title} goes to ${hosts}. `;
}

function Rows({ plan, asked }: { plan: UpdatePlan; asked: Asked }) {
  return (
    <div class="plan">
      <ProblemNotice problem={plan.refused} />
      <p>
        {summary(plan, asked)}
        {plan.parts.length > 0 && effectOf(plan.grade)}
      </p>
      {plan.parts.length > 0 && (
        <>
          <h3>What changes</h3>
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
          <h3>In this order</h3>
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

export const waveName = (wave: number) => (wave === 0 ? 'Canary' : `Wave ${wave}`);

/** In the order of the waves; hosts of one wave go at the same time. */
export function waves<T extends { wave: number }>(rows: T[]): [number, T[]][] {
  const found = new Map<number, T[]>();
  rows.forEach((row) => {
    const wave = found.get(row.wave);
    if (wave) wave.push(row);
    else found.set(row.wave, [row]);
  });
  return Array.from(found);
}
