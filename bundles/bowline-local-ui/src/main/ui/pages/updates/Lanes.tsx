import { sentence, since } from '../../format';
import { Chip, type Tone } from '../../parts/Chip';
import type { IconName } from '../../parts/Icon';
import { useStore } from '../../store';
import type { Lane, LaneState, Rollout } from '../../updates';

interface StateStyle {
  tone: Tone;
  icon: IconName;
  word: string;
  /** The position on the progress track: staging, installing, done. */
  progress: number;
  /** The explanation to show if the host reports no reason. */
  description: string;
  fix: string;
}

const STYLES: Record<LaneState, StateStyle> = {
  waiting: {
    tone: 'calm',
    icon: 'clock',
    word: 'Waiting',
    progress: 0,
    description: 'This host’s wave has not started yet.',
    fix: '',
  },
  away: {
    tone: 'bad',
    icon: 'off',
    word: 'Unreachable',
    progress: 0,
    description: 'The host will install the release when it reconnects.',
    fix: 'Check that the host is running and that the network is up.',
  },
  staging: {
    tone: 'busy',
    icon: 'sync',
    word: 'Staging',
    progress: 1,
    description: 'The host is fetching and verifying the release.',
    fix: '',
  },
  installing: {
    tone: 'busy',
    icon: 'sync',
    word: 'Installing',
    progress: 2,
    description: 'The host is replacing its modules and checking that they start.',
    fix: '',
  },
  done: { tone: 'good', icon: 'check', word: 'Done', progress: 3, description: '', fix: '' },
  returned: {
    tone: 'bad',
    icon: 'undo',
    word: 'Rolled back',
    progress: 2,
    description: 'The release failed, so this host returned to its previous version.',
    fix: 'Click “Resume” to retry, or “Roll back” to end the rollout.',
  },
  refused: {
    tone: 'bad',
    icon: 'cross',
    word: 'Refused',
    progress: 1,
    description: 'This host did not install anything.',
    fix: 'Fix the problem and click “Resume”, or roll back.',
  },
};

/** The fixes that apply after the rollout has finished. */
const FIXES_AFTER_ROLLOUT: Partial<Record<LaneState, string>> = {
  returned: 'Roll out a corrected release, or fix the host and roll out this release again.',
  refused: 'Fix the problem, then roll out the release again.',
};

const isOver = ({ state }: Rollout) => state === 'ended' || state === 'done';

/** Returns the suggested fix for a host that has not completed the rollout. */
export function fixOf({ state }: Lane, rollout: Rollout): string {
  const { fix } = STYLES[state];
  if (state === 'returned' && isOver(rollout) && !rollout.release) {
    return 'Fix the host. The next rollout will retry it.';
  }
  return isOver(rollout) ? (FIXES_AFTER_ROLLOUT[state] ?? fix) : fix;
}

/** Shows a progress lane for each host, grouped by wave. */
export function Lanes({ rollout }: { rollout: Rollout }) {
  return (
    <ol class="lanes" aria-label="Hosts in the rollout">
      {waves(rollout.lanes).map(([wave, rows]) => (
        <li key={wave}>
          <h3>{waveName(wave)}</h3>
          <ol>
            {rows.map((lane) => (
              <HostLane key={lane.host} lane={lane} rollout={rollout} />
            ))}
          </ol>
        </li>
      ))}
    </ol>
  );
}

function HostLane({ lane, rollout }: { lane: Lane; rollout: Rollout }) {
  const { hosts } = useStore();
  const style = STYLES[lane.state];
  const passed = isOver(rollout) && lane.state === 'waiting';
  const description = passed ? 'This host’s wave never started.' : style.description;
  const fix = fixOf(lane, rollout);
  const row = hosts.find((host) => host.id === lane.host);
  const why = lane.reason ? sentence(lane.reason) : description;
  return (
    <li class={`lane ${lane.state}`}>
      <span class="lane-host">
        <strong>{lane.name}</strong> {row?.self && <span class="tag">this host</span>}{' '}
        {row?.leader && <span class="tag">leader</span>}
      </span>
      <span class="track" aria-hidden="true">
        {[1, 2, 3].map((step) => (
          <i class={step < style.progress ? 'past' : step === style.progress ? 'now' : ''} />
        ))}
      </span>
      <span class="lane-state">
        <Chip tone={style.tone} icon={style.icon} text={style.word} />
        {lane.state !== 'waiting' && Date.parse(lane.since) > 0 && (
          <small>{since(lane.since)}</small>
        )}
      </span>
      {why && (
        <span class="cell-why">
          {why} {fix && <span class="fix">{fix}</span>}
        </span>
      )}
    </li>
  );
}

const waveName = (wave: number) => (wave === 0 ? 'Canary' : `Wave ${wave}`);

/** Groups the rows by wave, in order. The hosts in one wave update at the same time. */
function waves<T extends { wave: number }>(rows: T[]): [number, T[]][] {
  const found = new Map<number, T[]>();
  rows.forEach((row) => {
    const wave = found.get(row.wave);
    if (wave) wave.push(row);
    else found.set(row.wave, [row]);
  });
  return Array.from(found);
}
