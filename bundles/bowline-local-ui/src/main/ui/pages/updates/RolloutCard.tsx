import { useEffect, useState } from 'preact/hooks';
import type { Problem, Reason } from '../../api';
import { many, sentence, since } from '../../format';
import { problem } from '../../http';
import { Button } from '../../parts/Button';
import { Bar, Chip, type Tone } from '../../parts/Chip';
import type { IconName } from '../../parts/Icon';
import { Notice, ProblemNotice } from '../../parts/Notice';
import { actorName, useStore, type State } from '../../store';
import { hasFailed, hostsDone, type Rollout, type RolloutState } from '../../updates';
import { cannotControl, pause, resume } from './actions';
import { Lanes } from './Lanes';
import { PlanDialog } from './PlanDialog';

const STYLES: Record<RolloutState, [Tone, IconName, string]> = {
  running: ['busy', 'sync', 'Running'],
  paused: ['warn', 'pause', 'Paused'],
  stopped: ['bad', 'alert', 'Stopped'],
  done: ['good', 'check', 'Done'],
  ended: ['bad', 'undo', 'Ended'],
};

const DESCRIPTIONS: Partial<Record<RolloutState, string>> = {
  paused: 'Hosts that are already updating will finish, but no others will start. Click “Resume” to continue.',
  stopped:
      'No more hosts will be updated. Click “Resume” to retry the failed hosts, or “Roll back” to end the rollout.',
  ended: 'All hosts are running their previous release.',
};

export function RolloutChip({ state }: { state: RolloutState }) {
  const [tone, icon, word] = STYLES[state];
  return <Chip tone={tone} icon={icon} text={word} />;
}

/** Shows the current or most recent rollout, host by host. */
export function RolloutCard({ rollout }: { rollout: Rollout }) {
  const state = useStore();
  const [, , word] = STYLES[rollout.state];
  const done = hostsDone(rollout);
  const all = rollout.lanes.length;
  return (
    <section class="card rollout" aria-labelledby="rollout-title">
      <header>
        <div>
          <h2 id="rollout-title">
            {rollout.title} <RolloutChip state={rollout.state} />
          </h2>
          <p class="hint">
            Started by {actorName(state, rollout.orderedBy.name)} ({rollout.orderedBy.via}){' '}
            {since(rollout.orderedAt)} · {done} of {many(all, 'host')} done
          </p>
        </div>
        <Actions rollout={rollout} />
      </header>
      <Bar percent={all ? Math.round((100 * done) / all) : 100} label="Rollout progress" />
      {(rollout.reason || DESCRIPTIONS[rollout.state]) && (
        <Notice kind={rollout.state === 'stopped' ? 'bad' : 'warn'}>
          <strong>{rollout.reason ? sentence(rollout.reason) : word}</strong>
          <p>{DESCRIPTIONS[rollout.state]}</p>
        </Notice>
      )}
      <Lanes rollout={rollout} />
    </section>
  );
}

function Actions({ rollout }: { rollout: Rollout }) {
  const state = useStore();
  const [selected, select] = useState<string | null>(null); // keep the ID, because another rollout may start
  const [busy, setBusy] = useState(false);
  const [failed, setFailed] = useState<Problem | null>(null);
  useEffect(() => {
    setFailed(null);
    const rolledBack = rollout.state === 'done' && !rollout.release;
    if (rollout.state === 'ended' || rolledBack) select(null); // a rollback would now undo an earlier rollout
  }, [rollout.id, rollout.state]);
  const action = async (what: () => Promise<void>) => {
    setBusy(true);
    setFailed(null);
    try {
      await what();
    } catch (error) {
      setFailed(problem(error));
    }
    setBusy(false);
  };
  const blocked = cannotControl(state);
  const running = rollout.state === 'running';
  return (
    <div class="rollout-actions">
      <div class="head-actions">
        {running ? (
          <Button icon="pause" busy={busy} reason={blocked} onClick={() => void action(() => pause(rollout.id))}>
            Pause
          </Button>
        ) : (
          <Button
            icon="play"
            busy={busy}
            reason={blocked ?? cannotResume(rollout, state)}
            onClick={() => void action(() => resume(rollout.id))}
          >
            Resume
          </Button>
        )}
        <Button
          icon="undo"
          kind={rollout.state === 'stopped' ? 'danger' : 'plain'}
          reason={blocked ?? cannotBegin(state)}
          onClick={() => select(rollout.id)}
        >
          Roll back
        </Button>
      </div>
      <ProblemNotice problem={failed} />
      {selected && <PlanDialog request={{ back: selected }} onClose={() => select(null)} />}
    </div>
  );
}

function cannotResume(rollout: Rollout, state: State): Reason | string | null {
  if (rollout.state === 'done') return whereDone(rollout);
  if (rollout.state === 'ended') return 'The rollout has ended. Roll out the release again.';
  return cannotBegin(state);
}

function whereDone({ lanes, release }: Rollout): string {
  const missed = lanes.filter(hasFailed);
  if (!missed.length) return 'The rollout has finished on every reachable host.';
  const names = missed.map((lane) => lane.name).join(', ');
  const again = release
    ? 'Fix the reported problems, then roll out the release again.'
    : 'The next rollout will retry the failed hosts.';
  return `The rollout has finished, but it failed on ${names}. ${again}`;
}

function cannotBegin(state: State): string | null {
  const frozen = state.updates?.frozen;
  return frozen ? `Updates are frozen: ${sentence(frozen.reason)} Unfreeze them first.` : null;
}
