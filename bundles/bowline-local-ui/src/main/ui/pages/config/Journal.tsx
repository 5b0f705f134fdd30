import { useEffect, useState } from 'preact/hooks';
import { pollWhile } from '../../polling';
import type { Items, Problem } from '../../api';
import type { Setting, SettingChange } from '../../config';
import { dateTime } from '../../format';
import { call } from '../../http';
import { Button } from '../../parts/Button';
import { Icon } from '../../parts/Icon';
import { ProblemNotice } from '../../parts/Notice';
import { PlanConfirm } from '../../parts/PlanConfirm';
import { Table } from '../../parts/Table';
import { actorName, useStore } from '../../store';
import { after, missingRole } from './actions';
import { HostStates } from './HostStates';
import { Differences, ScopeChip } from './Texts';

const COLUMNS = ['Time', 'Setting', 'Change', 'Changed by', 'Hosts'];

/** The history of setting changes. A change can be reverted unless a later one has replaced it. */
export function Journal({ config }: { config: Setting[] }) {
  const state = useStore();
  const [lines, failed] = useJournal(config);
  const [selected, select] = useState<SettingChange | null>(null);
  if (failed) return <ProblemNotice problem={failed} />;
  if (lines.length === 0) {
    return (
      <div class="empty small">
        <Icon name="activity" />
        <p>No settings have been changed yet.</p>
      </div>
    );
  }
  return (
    <>
      <Table label="Journal" columns={COLUMNS} actions>
        {lines.map((line) => (
          <tr key={line.id}>
            <td class="number">{dateTime(line.time)}</td>
            <th scope="row">
              {line.name} <ScopeChip scope={line.scope} />
            </th>
            <td>
              <Differences fields={line.fields} />
            </td>
            <td data-label="Changed by">
              {actorName(state, line.actor.name)} <small class="whole">on {line.hostName}</small>
            </td>
            <td data-label="Hosts">
              <Outcome line={line} lines={lines} config={config} />
            </td>
            <td class="end">
              <Button
                icon="undo"
                label={`Revert ${line.name}`}
                reason={missingRole(state) ?? line.cannotRevert}
                onClick={() => select(line)}
              >
                Revert
              </Button>
            </td>
          </tr>
        ))}
      </Table>
      {selected && <RevertDialog line={selected} onClose={() => select(null)} />}
    </>
  );
}

interface OutcomeProps {
  line: SettingChange;
  lines: SettingChange[];
  config: Setting[];
}

/** Shows where the latest change to a setting is applied. Older changes are marked as superseded. */
function Outcome({ line, lines, config }: OutcomeProps) {
  const setting = config.find((one) => one.pid === line.pid);
  const newest = lines.find((one) => one.pid === line.pid) === line;
  if (!setting || !newest) return <small class="whole">Superseded</small>;
  return <HostStates setting={setting} />;
}

/** Reloads the journal whenever a setting changes, and retries until that succeeds. */
function useJournal(config: Setting[]): [SettingChange[], Problem | null] {
  const [lines, show] = useState<SettingChange[]>([]);
  const [failed, fail] = useState<Problem | null>(null);
  useEffect(
    () =>
      pollWhile(
        (more, signal) => call<Items<SettingChange>>('GET', '/config/journal', undefined, more, signal),
        (found) => {
          const refused = 'failed' in found;
          if (!refused) show(found.items);
          fail(refused ? found.failed : null);
          return refused;
        },
      ),
    [config],
  );
  return [lines, failed];
}

function RevertDialog({ line, onClose }: { line: SettingChange; onClose: () => void }) {
  return (
    <PlanConfirm
      title={`Revert the change to ${line.name}?`}
      method="POST"
      path={`/config/journal/${line.id}/revert`}
      after={after}
      onClose={onClose}
    >
      <p class="hint">The revert is recorded in the journal.</p>
    </PlanConfirm>
  );
}
