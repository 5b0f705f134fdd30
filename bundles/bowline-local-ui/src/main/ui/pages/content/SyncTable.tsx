import { useMemo, useState } from 'preact/hooks';
import type { ContentItem, HostRow } from '../../api';
import { many } from '../../format';
import { isSynced, runs } from '../../holdings';
import { Chip } from '../../parts/Chip';
import { Table } from '../../parts/Table';
import { useStore } from '../../store';
import { HoldingCell } from './HoldingCell';
import { HoldingDialog } from './HoldingDialog';
import { useHoldings } from './search';

/** Above this number of hosts, adjacent synced hosts are merged into one cell. */
const MANY = 30;

type Selected = { item: ContentItem; host: HostRow } | null;

/** The text equivalent of the matrix. */
export function SyncTable({ content }: { content: ContentItem[] }) {
  const { hosts } = useStore();
  const holdings = useHoldings();
  const [selected, select] = useState<Selected>(null);
  const table = useMemo(
    () => (
      <Table label="Sync status by host" columns={['Name'].concat(hosts.map((host) => host.name))}>
        {content.map((item) => (
          <tr>
            <th scope="row">
              {item.name} {item.revision > 1 && <span class="tag">revision {item.revision}</span>}
            </th>
            {runs(holdings, item.digest, hosts).flatMap(({ hosts: those, holding }) =>
              isSynced(holding) && hosts.length > MANY ? (
                <td colSpan={those.length} class="whole" data-label={many(those.length, 'host')}>
                  <Chip tone="good" icon="check" text="Synced" />
                </td>
              ) : (
                those.map((host) => (
                  <td data-label={host.name}>
                    <button
                      type="button"
                      class="cell-button"
                      aria-label={`${item.name} on ${host.name}: details`}
                      onClick={() => select({ item, host })}
                    >
                      <HoldingCell holding={holding} />
                    </button>
                  </td>
                ))
              ),
            )}
          </tr>
        ))}
      </Table>
    ),
    [hosts, content, holdings],
  );
  return (
    <>
      {table}
      {selected && <HoldingDialog {...selected} onClose={() => select(null)} />}
    </>
  );
}
