import type { HostRow, Items } from '../../api';
import { bytes, many } from '../../format';
import { useGet } from '../../hooks';
import { Card } from '../../parts/Card';
import { Fact } from '../../parts/Fact';
import { Table } from '../../parts/Table';
import { useStore } from '../../store';

const LABELS = ['CPU', 'Memory', 'Disk'];
const POLL_MS = 15000;

/**
 * Returns a function that formats a host's resource usage as one string per label. Usage is polled because it does not
 * trigger events when it changes.
 */
function useResources(): (host: HostRow) => string[] {
  const [polled, failed] = useGet<Items<HostRow>>('/hosts', POLL_MS);
  return (host) => {
    const usage = (polled?.items.find((row) => row.id === host.id) ?? host).resources;
    if (!usage || failed || host.health.state === 'unreachable') return LABELS.map(() => 'Unknown');
    return [
      `${usage.cpuPercent} % of ${many(usage.cpus, 'core')}`,
      `${bytes(usage.memoryAvailableBytes)} free of ${bytes(usage.memoryBytes)}`,
      `${bytes(usage.diskFreeBytes)} free of ${bytes(usage.diskBytes)}`,
    ];
  };
}

/** A host's CPU, memory and disk usage, as entries of a `<dl class="facts">`. */
export function ResourceFacts({ host }: { host: HostRow }) {
  const texts = useResources()(host);
  return (
    <>
      {LABELS.map((label, index) => (
        <Fact name={label}>{texts[index]}</Fact>
      ))}
    </>
  );
}

/** The CPU, memory and disk usage of every host. */
export function ResourceTable() {
  const { hosts } = useStore();
  const textsOf = useResources();
  return (
    <Card title="Resources">
      <Table label="Resources" columns={['Host', ...LABELS]}>
        {hosts.map((host) => (
          <tr key={host.id}>
            <th scope="row">{host.name}</th>
            {textsOf(host).map((text, index) => (
              <td data-label={LABELS[index]}>{text}</td>
            ))}
          </tr>
        ))}
      </Table>
    </Card>
  );
}
