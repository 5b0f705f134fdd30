import { useEffect, useState } from 'preact/hooks';
import { askAgain } from '../../again';
import type { Items, Problem } from '../../api';
import type { Setting, SettingChange, SettingPlan } from '../../config';
import { dateTime } from '../../format';
import { call } from '../../http';
import { Button } from '../../parts/Button';
import { Confirm } from '../../parts/Dialog';
import { Icon } from '../../parts/Icon';
import { ProblemNotice } from '../../parts/Notice';
import { useLook, whyNot } from '../../parts/Planned';
import { Table } from '../../parts/Table';
import { actorName, useStore } from '../../store';
import { notYours, planRevert, revert } from './actions';
import { HostStates } from './HostStates';
import { Differences, ScopeChip } from './Texts';

const COLUMNS = ['When', 'Setting', 'Change', 'Who', 'Hosts'];

/** Who changed what, where and when; what was not changed again since can be taken back. */
export function Journal({ config }: { config: Setting[] }) {
  const state = useStore();
  const [lines, failed] = useJournal(config);
  const [asked, ask] = useState<SettingChange | null>(null);
  if (failed) return <ProblemNotice problem={failed} />;
  if (lines.length === 0) {
    return (
      <div class="empty small">
        <Icon name="activity" />
        <p>No setting was changed yet.</p>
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
            <td data-label="Who">
              {actorName(state, line.actor.name)} <small class="whole">on {line.hostName}</small>
            </td>
            <td data-label="Hosts">
              <Outcome line={line} lines={lines} config={config} />
            </td>
            <td class="end">
              <Button
                icon="undo"
                label={`Revert ${line.name}`}
                reason={notYours(state) ?? line.cannotRevert}
                onClick={() => ask(line)}
              >
                Revert
              </Button>
            </td>
          </tr>
        ))}
      </Table>
      {asked && <RevertDialog line={asked} onClose={() => ask(null)} />}
    </>
  );
}

interface OutcomeProps {
  line: SettingChange;
  lines: SettingChange[];
  config: Setting[];
}

/** Whether each host has applied the newest change of a setting; older changes are in effect nowhere. */
function Outcome({ line, lines, config }: OutcomeProps) {
  const setting = config.find((one) => one.pid === line.pid);
  const newest = lines.find((one) => one.pid === line.pid) === line;
  if (!setting || !newest) return <small class="whole">Changed again since</small>;
  return <HostStates setting={setting} />;
}

/** Read again with every change of a setting, and until it can be read. */
function useJournal(config: Setting[]): [SettingChange[], Problem | null] {
  const [lines, show] = useState<SettingChange[]>([]);
  const [failed, fail] = useState<Problem | null>(null);
  useEffect(
    () =>
      askAgain(
        (more) => call<Items<SettingChange>>('GET', '/config/journal', undefined, more),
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
  const planned = useLook<SettingPlan>(line.id, (more) => planRevert(line.id, more));
  const plan = planned && 'fields' in planned ? planned : null;
  const failed = planned && 'failed' in planned ? planned.failed : null;
  return (
    <Confirm
      title={`Take the change of ${line.name} back?`}
      reason={whyNot(planned)}
      action={() => revert(line.id)}
      onClose={onClose}
      wide
    >
      <ProblemNotice problem={failed ?? plan?.refused ?? null} />
      {plan && (
        <>
          <Differences fields={plan.fields} />
          <p class="hint">On {plan.hosts.join(', ')}. It stands in the journal like any other.</p>
        </>
      )}
    </Confirm>
  );
}
