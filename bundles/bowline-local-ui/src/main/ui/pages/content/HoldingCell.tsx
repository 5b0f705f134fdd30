import type { Holding } from '../../api';
import { bytes, seconds } from '../../format';
import { Bar, Chip } from '../../parts/Chip';

/** The sync status of one content item on one host: state, remaining bytes, source, reason and fix. */
export function HoldingCell({ holding }: { holding: Holding | undefined }) {
  if (!holding) {
    return (
      <span class="cell">
        <Chip tone="warn" icon="warn" text="Not Synced" />
        <span class="cell-why">
          This host has not reported its status yet. <span class="fix">Check that it is running.</span>
        </span>
      </span>
    );
  }
  if (holding.state === 'synced') return <Chip tone="good" icon="check" text="Synced" />;
  const busy = holding.state === 'syncing';
  return (
    <span class="cell">
      {busy ? (
        <Chip tone="busy" icon="sync" text={`Syncing ${holding.percent} %`} />
      ) : (
        <Chip tone="warn" icon="warn" text="Not Synced" />
      )}
      {busy && <Bar percent={holding.percent} label="Syncing" />}
      <span class="cell-why">
        {holding.reason} {holding.fix && <span class="fix">{holding.fix} </span>}
        {progress(holding)}
      </span>
    </span>
  );
}

function progress(holding: Holding): string {
  const parts = [];
  if (holding.bytesLeft > 0) parts.push(`${bytes(holding.bytesLeft)} left`);
  if (holding.source) parts.push(`from ${holding.source}`);
  if (holding.bytesPerSecond > 0) {
    parts.push(`${bytes(holding.bytesPerSecond)}/s`);
    parts.push(`about ${seconds(holding.bytesLeft / holding.bytesPerSecond)}`);
  }
  return parts.join(' · ');
}
