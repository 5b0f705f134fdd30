import { Button, Card, Dialog, Table, useAgent, useState } from 'bowline';
import type { HostRow } from 'rest';
import { Readout } from './Chart';
import { hostPlots, topOf, useGraph, useRange, type Plot, type Range, type Values } from './graph';
import { Panel, RangeSwitch } from './Panel';

const COLUMNS = ['CPU', 'Memory', 'Disk', 'Network'];
/** Each row polls its own host, so a large group is shown in parts. */
const PAGE_SIZE = 8;

export function ThisHostCard() {
  const { host } = useAgent();
  const [range, setRange] = useRange();
  return host ? (
    <Card title="Usage" actions={<RangeSwitch range={range} onRange={setRange} />}>
      <HostPanel id={host.id} range={range} />
    </Card>
  ) : null;
}

function HostPanel({ id, range }: { id: string; range: Range }) {
  return <Panel polled={useGraph(`hosts/${id}`, range)} plots={hostPlots} />;
}

/** One row of small graphs for each host. A host's name opens its full graphs. */
export function AllHostsCard() {
  const { hosts } = useAgent();
  const [range, setRange] = useRange();
  const [page, setPage] = useState(0);
  const [openId, open] = useState<string | null>(null);
  const opened = hosts.find((host) => host.id === openId);
  const pages = Math.ceil(hosts.length / PAGE_SIZE);
  const current = Math.max(0, Math.min(page, pages - 1));
  const ranges = <RangeSwitch range={range} onRange={setRange} />;
  return (
    <>
      <Card title="Resources" actions={ranges}>
        <Table label="Resources" columns={['Host', ...COLUMNS]} class="graph-hosts">
          {hosts.slice(current * PAGE_SIZE, (current + 1) * PAGE_SIZE).map((host) => (
            <Row key={host.id} host={host} range={range} onOpen={() => open(host.id)} />
          ))}
        </Table>
        {pages > 1 && (
          <div class="graph-pages">
            <span class="hint">
              Page {current + 1} of {pages}
            </span>
            <Button onClick={() => setPage((current + pages - 1) % pages)}>Previous</Button>
            <Button onClick={() => setPage((current + 1) % pages)}>Next</Button>
          </div>
        )}
      </Card>
      {opened && (
        <Dialog title={`Usage of ${opened.name}`} onClose={() => open(null)} wide>
          <div class="graph-dialog">
            {ranges}
            <HostPanel id={opened.id} range={range} />
          </div>
        </Dialog>
      )}
    </>
  );
}

function Row({ host, range, onOpen }: { host: HostRow; range: Range; onOpen: () => void }) {
  return (
    <tr>
      <th scope="row">
        <button type="button" class="graph-link" aria-label={`Graphs of ${host.name}`} onClick={onOpen}>
          {host.name}
        </button>
        {host.health.state === 'unreachable' && <small>Unreachable</small>}
      </th>
      <Cells id={host.id} range={range} />
    </tr>
  );
}

function Missing({ text }: { text: string }) {
  return (
    <td colSpan={COLUMNS.length} class="hint graph-missing">
      {text}
    </td>
  );
}

function Cells({ id, range }: { id: string; range: Range }) {
  const { graph, failed } = useGraph(`hosts/${id}`, range);
  if (!graph) return <Missing text={failed ? `Unknown. ${failed.title}.` : 'Loading'} />;
  return (
    <>
      {hostPlots(graph).map((plot) => (
        <td data-label={plot.title}>
          <Readout plot={plot} index={plot.lines[0].values.length - 1} />
          <Sparkline plot={plot} />
        </td>
      ))}
    </>
  );
}

/** The shape of a chart, without axes. The dialog has its text version. */
function Sparkline({ plot }: { plot: Plot }) {
  const top = topOf(plot);
  return (
    <svg class="graph-spark" viewBox={`0 0 ${plot.lines[0].values.length} 100`} preserveAspectRatio="none" aria-hidden>
      {plot.lines.map((line, position) =>
        stretches(line.values).map(({ start, values }) => {
          const end = start + values.length;
          const heights = values.map((value) => (97 - (94 * value) / top).toFixed(1));
          const middles = heights.map((height, index) => `${start + index + 0.5},${height}`);
          const points = `${start},${heights[0]} ${middles.join(' ')} ${end},${heights[heights.length - 1]}`;
          return (
            <g class={`graph-line-${position}`}>
              <polygon points={`${start},100 ${points} ${end},100`} />
              <polyline points={points} />
            </g>
          );
        }),
      )}
    </svg>
  );
}

/** Splits values at their gaps. */
function stretches(values: Values) {
  const found: { start: number; values: number[] }[] = [];
  values.forEach((value, index) => {
    if (value === null) return;
    if ((values[index - 1] ?? null) === null) found.push({ start: index, values: [] });
    found[found.length - 1].values.push(value);
  });
  return found;
}
