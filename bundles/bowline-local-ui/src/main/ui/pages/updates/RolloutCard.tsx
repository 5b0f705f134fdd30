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
import { closedTo, pause, resume } from './actions';
import { Lanes } from './Lanes';
import { PlanDialog } from './PlanDialog';

const LOOKS: Record<RolloutState, [Tone, IconName, string]> = {
  running: ['busy', 'sync', 'Running'],
  paused: ['warn', 'pause', 'Paused'],
  stopped: ['bad', 'alert', 'Stopped'],
  done: ['good', 'check', 'Done'],
  ended: ['bad', 'undo', 'Ended'],
};

const MEANS: Partial<Record<RolloutState, string>> = {
  paused: 'Hosts that have begun end what they do; no other begins. Resume lets it go on.',
  stopped: 'No further host begins. Resume tries again where it went back; Roll back ends it.',
  ended: 'All hosts run what they had before.',
};

export function RolloutChip({ state }: { state: RolloutState }) {
  const [tone, icon, word] = LOOKS[state];
  return <Chip tone={tone} icon={icon} text={word} />;
}

/** The rollout under way, or the last one, host by host. */
export function RolloutCard({ rollout }: { rollout: Rollout }) {
  const state = useStore();
  const [, , word] = LOOKS[rollout.state];
  const there = hostsDone(rollout);
  const all = rollout.lanes.length;
  return (
    <section class="card rollout" aria-labelledby="rollout-title">
      <header>
        <div>
          <h2 id="rollout-title">
            {rollout.title} <RolloutChip state={rollout.state} />
          </h2>
          <p class="hint">
            Ordered by {actorName(state, rollout.orderedBy.name)} ({rollout.orderedBy.via}){' '}
            {since(rollout.orderedAt)} · {there} of {many(all, 'host')} done
          </p>
        </div>
        <Actions rollout={rollout} />
      </header>
      <Bar percent={all ? Math.round((100 * there) / all) : 100} label="Hosts that are done" />
      {(rollout.reason || MEANS[rollout.state]) && (
        <Notice kind={rollout.state === 'stopped' ? 'bad' : 'warn'}>
          <strong>{rollout.reason ? sentence(rollout.reason) : word}</strong>
          <p>{MEANS[rollout.state]}</p>
        </Notice>
      )}
      <Lanes rollout={rollout} />
    </section>
  );
}

function Actions({ rollout }: { rollout: Rollout }) {
  const state = useStore();
  const [asked, ask] = useState<string | null>(null); // another one may begin meanwhile
  const [busy, setBusy] = useState(false);
  const [failed, setFailed] = useState<Problem | null>(null);
  useEffect(() => {
    setFailed(null);
    const wentBack = rollout.state === 'done' && !rollout.release;
    if (rollout.state === 'ended' || wentBack) ask(null); // the way back would lead from another one now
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
  const closed = closedTo(state);
  const running = rollout.state === 'running';
  return (
    <div class="rollout-actions">
      <div class="head-actions">
        {running ? (
          <Button icon="pause" busy={busy} reason={closed} onClick={() => void action(() => pause(rollout.id))}>
            Pause
          </Button>
        ) : (
          <Button
            icon="play"
            busy={busy}
            reason={closed ?? cannotResume(rollout, state)}
            onClick={() => void action(() => resume(rollout.id))}
          >
            Resume
          </Button>
        )}
        <Button
          icon="undo"
          kind={rollout.state === 'stopped' ? 'danger' : 'plain'}
          reason={closed ?? cannotBegin(state)}
          onClick={() => ask(rollout.id)}
        >
          Roll back
        </Button>
      </div>
      <ProblemNotice problem={failed} />
      {asked && <PlanDialog asked={{ back: asked }} onClose={() => ask(null)} />}
    </div>
  );
}

function cannotResume(rollout: Rollout, state: State): Reason | string | null {
  if (rollout.state === 'done') return whereDone(rollout);
  if (rollout.state === 'ended') return 'It has ended; order the release again.';
  return cannotBegin(state);
}

function whereDone({ lanes, release }: Rollout): string {
  const missed = lanes.filter(hasFailed);
  if (!missed.length) return 'It is done on every host that could be reached.';
  const names = missed.map((lane) => lane.name).join(', ');
  const again = release
    ? 'Mend what stands there, then order the release again.'
    : 'The next order tries there again.';
  return `It is done, but not on ${names}. ${again}`;
}

function cannotBegin(state: State): string | null {
  const frozen = state.updates?.frozen;
  return frozen ? `Updates are frozen: ${sentence(frozen.reason)} Unfreeze them first.` : null;
}
