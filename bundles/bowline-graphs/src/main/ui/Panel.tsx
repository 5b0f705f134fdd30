import { Loading, Notice, ProblemNotice, Table, type ComponentChildren } from 'bowline';
import type { Graph } from 'rest';
import { Chart } from './Chart';
import { average, latest, peak, RANGES, show, type Plot, type Range, type useGraph } from './graph';

export function RangeSwitch({ range, onRange }: { range: Range; onRange: (range: Range) => void }) {
  return (
    <div class="graph-ranges" role="group" aria-label="Period of the graphs">
      {(Object.keys(RANGES) as Range[]).map((one) => (
        <button type="button" aria-pressed={one === range} onClick={() => onRange(one)}>
          {RANGES[one]}
        </button>
      ))}
    </div>
  );
}

interface Props {
  polled: ReturnType<typeof useGraph>;
  plots: (graph: Graph) => Plot[];
  above?: (graph: Graph) => ComponentChildren;
  below?: (graph: Graph) => ComponentChildren;
  /** Further lines for the text version. */
  events?: (graph: Graph) => string[];
}

/** The charts of one graph, followed by the same information as text. */
export function Panel({ polled: { graph, failed }, plots, above, below, events }: Props) {
  if (!graph) {
    return (
      <div class={`graph-panel ${failed ? '' : 'graph-loading'}`}>
        {failed ? <ProblemNotice problem={failed} /> : <Loading text="Loading the graphs" />}
      </div>
    );
  }
  const shown = plots(graph);
  const lines = events?.(graph) ?? [];
  return (
    <div class="graph-panel">
      {graph.approximate && (
        <Notice kind="info">
          The host does not respond. These graphs show the approximate usage that it had reported to {graph.recordedOn},
          which does not include the network.
        </Notice>
      )}
      {above?.(graph)}
      <div class="graph-grid">
        {shown.map((plot) => (
          <Chart key={plot.title} graph={graph} plot={plot} />
        ))}
      </div>
      {below?.(graph)}
      <details class="graph-text">
        <summary>Show as text</summary>
        <Figures plots={shown} />
        {lines.length > 0 && (
          <ul>
            {lines.map((line) => (
              <li>{line}</li>
            ))}
          </ul>
        )}
        <p class="hint">Recorded on {graph.recordedOn}. A gap means that nothing was measured.</p>
      </details>
    </div>
  );
}

function Figures({ plots }: { plots: Plot[] }) {
  return (
    <Table label="Figures of the graphs" columns={['Graph', 'Latest', 'Average', 'Peak']}>
      {plots.flatMap(({ title, lines, unit }) =>
        lines.map(({ label, values }) => (
          <tr>
            <th scope="row">{lines.length > 1 ? `${title} ${label.toLowerCase()}` : title}</th>
            <td data-label="Latest">{show(latest(values), unit)}</td>
            <td data-label="Average">{show(average(values), unit)}</td>
            <td data-label="Peak">{show(peak(values), unit)}</td>
          </tr>
        )),
      )}
    </Table>
  );
}
