import { useMemo, useState } from 'preact/hooks';
import type { ContentItem, Holding, HostRow } from '../../api';
import { isSynced, runs, SYNCED } from '../../holdings';
import { useStore } from '../../store';
import { HoldingDialog } from './HoldingDialog';
import { useHoldings } from './search';

const LEFT = 330;
const TOP = 108;
const CELL = 34;
const GAP = 6;
const STEP = CELL + GAP;
const LEAN = 130; // space for the last host's slanted name

type Selected = { item: ContentItem; host: HostRow } | null;

/** A grid with a row for each content item and a column for each host. The Table view is its text equivalent. */
export function Matrix({ content }: { content: ContentItem[] }) {
  const { hosts } = useStore();
  const holdings = useHoldings();
  const [selected, select] = useState<Selected>(null);
  const width = LEFT + hosts.length * STEP + LEAN;
  const height = TOP + content.length * STEP + 8;
  const picture = useMemo(
    () => (
      <svg
        role="img"
        aria-label={`Sync status of ${content.length} items on ${hosts.length} hosts. Also shown in the Table view.`}
        width={width}
        height={height}
        viewBox={`0 0 ${width} ${height}`}
      >
        <pattern id="synced" x={LEFT} width={STEP} height={CELL} patternUnits="userSpaceOnUse">
          <Square at={0} holding={SYNCED} />
        </pattern>
        {hosts.map((host, x) => (
          <text
            class="column"
            transform={`translate(${LEFT + x * STEP + CELL / 2 + 4} ${TOP - 10}) rotate(-38)`}
          >
            {short(host.name, 20)}
          </text>
        ))}
        {content.map((item, y) => (
          <g transform={`translate(0 ${TOP + y * STEP})`}>
            <text class="row" x="20" y={CELL / 2}>
              {item.revision > 1
                ? `${short(item.name, 32)} · r${item.revision}`
                : short(item.name, 38)}
            </text>
            {runs(holdings, item.digest, hosts).map(({ at, hosts: those, holding }) =>
              isSynced(holding) ? (
                <rect
                  class="strip"
                  fill="url(#synced)"
                  x={LEFT + at * STEP}
                  width={those.length * STEP}
                  height={CELL}
                  onClick={(event) => select({ item, host: those[placeOf(event, those.length)] })}
                />
              ) : (
                <Square
                  at={LEFT + at * STEP}
                  holding={holding}
                  open={() => select({ item, host: those[0] })}
                />
              ),
            )}
          </g>
        ))}
      </svg>
    ),
    [hosts, content, holdings],
  );
  return (
    <div class="scroll matrix" tabIndex={0} role="group" aria-label="Sync status by host">
      {picture}
      <Legend />
      {selected && <HoldingDialog {...selected} onClose={() => select(null)} />}
    </div>
  );
}

/** Returns the index of the clicked square within a strip of `count` squares. */
function placeOf(event: MouseEvent, count: number): number {
  const strip = (event.currentTarget as Element).getBoundingClientRect();
  const place = Math.floor((count * (event.clientX - strip.left)) / strip.width);
  return Math.max(0, Math.min(count - 1, place));
}

const short = (text: string, maxLength: number) =>
  text.length > maxLength ? `${text.slice(0, maxLength - 1)}…` : text;

/** Shows the state by both colour and shape: a tick, a fill level or a dash. */
function Square(props: { at: number; holding: Holding | undefined; open?: () => void }) {
  const { at, holding, open } = props;
  const state = holding?.state ?? 'unknown';
  const level = state === 'syncing' ? (CELL * (holding?.percent ?? 0)) / 100 : 0;
  return (
    <g class={`square ${state}`} transform={`translate(${at} 0)`} onClick={open}>
      <rect width={CELL} height={CELL} rx="7" />
      {level > 0 && <rect class="level" y={CELL - level} width={CELL} height={level} rx="7" />}
      {state === 'synced' && <path d="M11 17.5 15.5 22 23.5 12.5" />}
      {state === 'not-synced' && <path d="M17 10v8M17 23h.01" />}
      {state === 'unknown' && <path d="M12 17h10" />}
      {state === 'syncing' && (
        <text x={CELL / 2} y={CELL / 2}>
          {holding?.percent}
        </text>
      )}
    </g>
  );
}

function Legend() {
  const entries = [
    ['synced', 'Synced'],
    ['syncing', 'Syncing (%)'],
    ['not-synced', 'Not Synced'],
    ['unknown', 'Unknown'],
  ] as const;
  return (
    <ul class="legend">
      {entries.map(([state, text]) => (
        <li>
          <i class={`swatch ${state}`} /> {text}
        </li>
      ))}
      <li class="hint">Click a square for details.</li>
    </ul>
  );
}
