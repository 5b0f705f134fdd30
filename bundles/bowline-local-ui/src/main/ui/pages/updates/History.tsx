import { dateTime } from '../../format';
import { Icon } from '../../parts/Icon';
import { Table } from '../../parts/Table';
import { actorName, useStore } from '../../store';
import type { Updates } from '../../updates';
import { KeyName } from './Releases';
import { RolloutChip } from './RolloutCard';

const COLUMNS = ['Number', 'Rollout', 'Signed by', 'Started by', 'Time', 'Outcome'];

/** Lists past rollouts, showing who signed each release and who rolled it out. */
export function History({ updates }: { updates: Updates }) {
  const state = useStore();
  const { rollout } = updates;
  if (updates.history.length === 0) {
    return (
      <div class="empty small">
        <Icon name="activity" />
        <p>No rollouts yet.</p>
      </div>
    );
  }
  return (
    <Table label="History" columns={COLUMNS}>
      {updates.history.map((line) => (
        <tr key={line.number}>
          <td class="number" data-label="Number">
            {line.number}
          </td>
          <th scope="row">{line.title}</th>
          <td data-label="Signed by">
            {line.signedBy.length === 0 && (
              <span class="hint">no signature required</span>
            )}
            {line.signedBy.map((key) => (
              <div>
                <KeyName id={key} publishers={updates.publishers} />
              </div>
            ))}
          </td>
          <td data-label="Started by">
            {actorName(state, line.orderedBy.name)} <small>{line.orderedBy.via}</small>
          </td>
          <td class="number" data-label="Time">
            {dateTime(line.at)}
          </td>
          <td data-label="Outcome">
            {line.outcome || (rollout && <RolloutChip state={rollout.state} />)}
          </td>
        </tr>
      ))}
    </Table>
  );
}
