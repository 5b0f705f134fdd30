import {
  Button,
  Card,
  Chip,
  dateTime,
  Loading,
  ProblemNotice,
  sentence,
  Table,
  useGet,
  usePolled,
  useState,
  type Items,
} from 'bowline';
import type { ApplicationEvent, HistoryEntry } from 'rest';
import { restPath, whyBlocked, type Props } from './context';
import { Checkbox } from './Form';
import { FailureLogButton } from './Logs';
import { RollbackDialog } from './Plan';

const ACTIONS: Record<HistoryEntry['action'], string> = {
  install: 'Install VERSION',
  upgrade: 'Upgrade to VERSION',
  configure: 'Configure VERSION',
  rollback: 'Roll back to VERSION',
  uninstall: 'Uninstall VERSION',
  restart: 'Restart',
  stop: 'Stop',
  start: 'Start',
};

export function History({ page, application }: Props) {
  const [history, failed] = usePolled<Items<HistoryEntry>>(`${restPath(application)}/history`);
  const rollBack = ({ revision }: HistoryEntry) =>
    page.open(<RollbackDialog page={page} application={application} revision={revision} />);
  return (
    <Card title="History" hint={history?.items.length === 0 && 'No operation has finished yet.'}>
      <ProblemNotice problem={failed} />
      {!history && !failed && <Loading text="Reading the history" />}
      {history && history.items.length > 0 && (
        <Table label="Finished operations" columns={['Operation', 'Revision', 'Finished', 'Result']} actions>
          {history.items.map((entry) => (
            <tr key={`${entry.operation} ${entry.revision}`}>
              <th scope="row">
                {ACTIONS[entry.action].replace('VERSION', entry.version)}
                <small>{entry.operation ? `by ${entry.user}` : 'with Helm'}</small>
              </th>
              <td data-label="Revision">{entry.revision || 'None'}</td>
              <td data-label="Finished">{dateTime(entry.endedAt)}</td>
              <td data-label="Result">
                <span class="cell">
                  <Chip tone={entry.failure ? 'bad' : 'calm'} text={entry.failure ? 'Failed' : 'Succeeded'} />
                  {entry.failure && <span class="cell-why">{sentence(entry.failure)}</span>}
                </span>
              </td>
              <td class="end">
                {entry.logKept && (
                  <FailureLogButton {...{ page, application }} operation={entry.operation} text="Saved log" />
                )}
                {entry.restorable && (
                  <Button
                    icon="undo"
                    label={`Roll back to revision ${entry.revision}`}
                    reason={whyBlocked(page, application)}
                    onClick={() => rollBack(entry)}
                  >
                    Roll back
                  </Button>
                )}
              </td>
            </tr>
          ))}
        </Table>
      )}
    </Card>
  );
}

const FIRST_EVENTS = 15;

/** Does not poll, because each request lists the events on the API server. */
export function Events({ application }: Props) {
  const troubled = application.problems.length > 0;
  const [onlyWarnings, setOnlyWarnings] = useState(troubled);
  const [all, setAll] = useState(false);
  const path = `${restPath(application)}/${onlyWarnings ? 'warnings' : 'events'}`;
  const [events, failed, reload] = useGet<Items<ApplicationEvent>>(path);
  const items = events?.items ?? [];
  const about = 'Kubernetes keeps events for an hour. Some warnings are normal while pods start.';
  return (
    <Card
      title="Events"
      hint={events && items.length === 0 ? `There are no recent ${onlyWarnings ? 'warnings' : 'events'}.` : about}
      actions={
        <div class="app-row">
          <Checkbox label="Only warnings" checked={onlyWarnings} onChange={setOnlyWarnings} />
          <Button icon="sync" onClick={() => void reload()}>
            Refresh
          </Button>
        </div>
      }
    >
      <ProblemNotice problem={failed} />
      {!events && !failed && <Loading text="Reading the events" />}
      {items.length > 0 && (
        <Table label="Kubernetes events" columns={['Object', 'Reason', 'Message']}>
          {items.slice(0, all ? undefined : FIRST_EVENTS).map(({ time, warning, object, reason, message, count }) => (
            <tr>
              <th scope="row">
                {object}
                <small>
                  {dateTime(time)}
                  {count > 1 && `, ${count} times`}
                </small>
              </th>
              <td>
                <Chip tone={warning && troubled ? 'warn' : 'calm'} icon={warning ? 'warn' : undefined} text={reason} />
              </td>
              <td style={{ overflowWrap: 'anywhere' }}>{message}</td>
            </tr>
          ))}
        </Table>
      )}
      {!all && items.length > FIRST_EVENTS && (
        <p>
          <Button onClick={() => setAll(true)}>{`Show all ${items.length} events`}</Button>
        </p>
      )}
    </Card>
  );
}
