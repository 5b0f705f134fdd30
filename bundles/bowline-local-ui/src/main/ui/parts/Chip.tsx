import type { Cell, HostRow, OperationStatus } from '../api';
import { sentence, since } from '../format';
import { Icon, type IconName } from './Icon';
import { WORDS } from './Steps';

export type Tone = 'good' | 'busy' | 'bad' | 'warn' | 'calm' | 'accent';

export function Chip({ tone, icon, text }: { tone: Tone; icon?: IconName; text: string }) {
  return (
    <span class={`chip ${tone}`}>
      {icon && <Icon name={icon} spin={icon === 'sync'} />}
      {text}
    </span>
  );
}

/** The last known state of an unreachable host is never shown in green. */
const goodTone = (host: HostRow): Tone => (host.health.state === 'unreachable' ? 'calm' : 'good');

export function StatusChip({ host }: { host: HostRow }) {
  const { status } = host;
  if (status === 'ready') return <Chip tone={goodTone(host)} icon="check" text="Ready" />;
  if (status === 'in-use') return <Chip tone="accent" icon="cluster" text="In-Use" />;
  return (
    <span title="The host is still leaving the cluster. It will be Ready when that is complete.">
      <Chip tone="busy" icon="clock" text="In-Use (deleting)" />
    </span>
  );
}

const STEPS: Record<OperationStatus, [Tone, IconName]> = {
  pending: ['calm', 'clock'],
  'in-progress': ['busy', 'sync'],
  paused: ['warn', 'pause'],
  completed: ['good', 'check'],
  failed: ['bad', 'cross'],
};

/** Shows the status of a link or another operation. */
export function ProgressChip({ status }: { status: OperationStatus }) {
  return <Chip tone={STEPS[status][0]} icon={STEPS[status][1]} text={WORDS[status]} />;
}

/** Shows the cause of a problem and its fix inside a table cell. */
export function Why({ cell }: { cell: Pick<Cell, 'reason' | 'fix'> }) {
  if (!cell.reason && !cell.fix) return null;
  return (
    <span class="cell-why">
      {sentence(cell.reason)}
      {cell.fix && <span class="fix"> {sentence(cell.fix)}</span>}
    </span>
  );
}

export function ContentCell({ host }: { host: HostRow }) {
  const cell = host.content;
  if (cell.state === 'synced') return <Chip tone={goodTone(host)} icon="check" text="Synced" />;
  if (cell.state === 'syncing') {
    return (
      <span class="cell">
        <Chip tone="busy" icon="sync" text={`Syncing ${cell.percent} %`} />
        <Bar percent={cell.percent} label="Content" />
        <Why cell={cell} />
      </span>
    );
  }
  return (
    <span class="cell">
      <Chip tone="warn" icon="warn" text="Not Synced" />
      <Why cell={cell} />
    </span>
  );
}

export function HealthCell({ cell, lastContact }: { cell: Cell; lastContact: string | null }) {
  if (cell.state === 'healthy') return <Chip tone="good" icon="check" text="Healthy" />;
  const unreachable = cell.state === 'unreachable';
  const from = unreachable && lastContact ? ` since ${since(lastContact)}` : '';
  return (
    <span class="cell">
      {unreachable ? (
        <Chip tone="bad" icon="off" text={`Unreachable${from}`} />
      ) : (
        <Chip tone="warn" icon="warn" text="Unhealthy" />
      )}
      <Why cell={{ reason: from ? '' : cell.reason, fix: cell.fix }} />
    </span>
  );
}

export function Bar({ percent, label }: { percent: number; label: string }) {
  return (
    <span
      class="bar"
      role="progressbar"
      aria-label={label}
      aria-valuenow={percent}
      aria-valuemin={0}
      aria-valuemax={100}
    >
      <span style={{ width: `${percent}%` }} />
    </span>
  );
}
