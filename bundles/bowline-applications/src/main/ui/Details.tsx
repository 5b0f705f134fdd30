import {
  Button,
  bytes,
  CancelOperation,
  Card,
  Chip,
  dateTime,
  Link,
  Loading,
  LogDialog,
  Notice,
  PageHead,
  ProblemNotice,
  sentence,
  StatusAge,
  Table,
  useGet,
  usePolled,
  useRole,
  type Items,
  type Tone,
  type ComponentChildren,
} from 'bowline';
import type { ApplicationEvent, ApplicationStatus as Application, HistoryEntry, Operation } from 'rest';
import { isInstalled, restPath, ROW, shade, whyBlocked, type Context } from './context';
import { DeployDialog } from './Deploy';
import { RollbackDialog, UninstallDialog } from './Plan';
import { Health, isUnknown, Links, readiness } from './Status';

interface Props {
  page: Context;
  application: Application;
}

export function Details({ page, application, notices }: Props & { notices: ComponentChildren }) {
  const { id, chart, version, appVersion, revision, problems, lastFailure, operation, volumes } = application;
  const props = { page, application };
  const installed = isInstalled(application);
  const reason = whyBlocked(page, application);
  const newest = page.packages.find((one) => one.name === chart);
  return (
    <>
      <PageHead title={id} lead={<Link href="/applications">All applications</Link>}>
        <Button icon="trash" reason={reason} onClick={() => page.open(<UninstallDialog {...props} />)}>
          {installed ? 'Uninstall' : 'Remove'}
        </Button>
        <Button
          kind="primary"
          icon="updates"
          reason={reason ?? (newest ? null : `Upload a package of ${chart} first.`)}
          onClick={() => newest && page.open(<DeployDialog {...props} source={newest} />)}
        >
          {installed ? 'Upgrade or configure' : 'Install'}
        </Button>
      </PageHead>
      {notices}
      <Card title="Status" actions={<Health application={application} stale={page.stale} />}>
        {problems.map(({ detail, fix }, index) => (
          <Notice kind={index === 0 && application.health === 'down' ? 'bad' : 'warn'}>
            {index === 0 ? <strong>{sentence(detail)}</strong> : sentence(detail)}
            {fix && <p class="fix">{fix}</p>}
          </Notice>
        ))}
        {operation && <Running key={operation} {...props} />}
        {lastFailure && !operation && (
          <Notice kind="bad">
            <strong>The last operation failed</strong>
            <p style={{ whiteSpace: 'pre-wrap', marginBottom: '8px' }}>{sentence(lastFailure)}</p>
            <LogButton {...props} name="the failed operation" route="failure-log" text="Show the saved log" />
          </Notice>
        )}
        <dl class="facts">
          <dt>Version</dt>
          <dd>
            {version ? `${chart} ${version}, revision ${revision}` : 'None'}{' '}
            {appVersion && <span class="hint">(app version {appVersion})</span>}
          </dd>
          <dt>Namespace</dt>
          <dd>{application.namespace}</dd>
          <dt>Pods</dt>
          <dd>{readiness({ application, stale: page.stale })}</dd>
          <StatusAge status={application} stale={page.stale} />
          <dt>Links</dt>
          <dd>
            <Links application={application} />
          </dd>
        </dl>
        {application.workloads.length > 0 && <Workloads {...props} />}
      </Card>
      {application.pods.length > 0 && <Pods {...props} />}
      {volumes.length > 0 && (
        <Card title="Volumes" hint="Each volume is stored on one host.">
          <Table label="Volumes of the application" columns={['Claim', 'Host', 'Size']}>
            {volumes.map((volume) => (
              <tr>
                <th scope="row">{volume.claim}</th>
                <td data-label="Host">{volume.hostName}</td>
                <td data-label="Size">{volume.bytes ? bytes(volume.bytes) : 'Unknown'}</td>
              </tr>
            ))}
          </Table>
        </Card>
      )}
      <History {...props} />
      <Warnings key={application.health} {...props} />
    </>
  );
}

function Running({ page, application }: Props) {
  const [operation, failed] = usePolled<Operation>(`/operations/${encodeURIComponent(application.operation)}`);
  const step = operation?.steps[0];
  return (
    <Notice kind="info">
      <strong>{application.activity}</strong>
      <p style={{ marginBottom: '8px' }}>
        {failed
          ? `The progress is unknown. ${sentence(failed.title)}`
          : step && `${sentence(step.title)} ${step.message}`}
      </p>
      {operation?.reason && <p style={{ marginBottom: '8px' }}>{sentence(operation.reason.detail)}</p>}
      {operation?.cancelling && <CancelOperation operation={operation} after={page.reload} />}
    </Notice>
  );
}

function LogButton({ page, application, name, route, text }: Props & { name: string; route: string; text: string }) {
  const show = () =>
    page.open(<LogDialog name={name} path={`${restPath(application)}/${route}`} onClose={page.close} />);
  return (
    <Button icon="list" label={`${text}: log of ${name}`} reason={useRole('operator')} onClick={show}>
      {text}
    </Button>
  );
}

function Workloads({ page, application }: Props) {
  const unknown = isUnknown({ application, stale: page.stale });
  const tone = (ready: number, desired: number): Tone =>
    desired === 0 ? 'calm' : ready === 0 ? 'bad' : ready < desired ? 'warn' : 'good';
  return (
    <Table label="Workloads" columns={['Workload', 'Kind', 'Pods']}>
      {application.workloads.map(({ kind, name, ready, desired }) => (
        <tr>
          <th scope="row">{name}</th>
          <td data-label="Kind">{kind}</td>
          <td data-label="Pods">
            <Chip tone={shade(unknown, tone(ready, desired))} text={`${ready} of ${desired} ready`} />
          </td>
        </tr>
      ))}
    </Table>
  );
}

function podState({ ready, status }: Application['pods'][number]): [Tone, string] {
  if (/^(Completed|Succeeded|Terminating|Unknown)$/.test(status)) return ['calm', status];
  if (status === 'Running') return ready ? ['good', status] : ['warn', 'Running, not ready'];
  return [/^(Pending|ContainerCreating|PodInitializing|Init:\d.*)$/.test(status) ? 'busy' : 'bad', status];
}

function Pods(props: Props) {
  const unknown = isUnknown({ application: props.application, stale: props.page.stale });
  return (
    <Card title="Pods">
      <Table label="Pods of the application" columns={['Pod', 'Host', 'Status', 'Restarts', 'Logs']}>
        {props.application.pods.map((pod) => {
          const [tone, text] = podState(pod);
          const logs = (container: string) => {
            const name = `${container} in ${pod.name}`;
            const route = `pods/${pod.name}/containers/${container}`;
            return (
              <span style={ROW}>
                <LogButton {...props} name={name} route={`${route}/log`} text={container} />
                {pod.restarts > 0 && (
                  <LogButton
                    {...props}
                    name={`${name} before its restart`}
                    route={`${route}/previous-log`}
                    text="Previous run"
                  />
                )}
              </span>
            );
          };
          return (
            <tr key={`${pod.namespace}/${pod.name}`}>
              <th scope="row">
                {pod.name}
                <small>Created {dateTime(pod.createdAt)}</small>
              </th>
              <td data-label="Host">{pod.hostName || 'Not scheduled'}</td>
              <td data-label="Status">
                <Chip tone={shade(unknown, tone)} text={text} />
              </td>
              <td data-label="Restarts">{pod.restarts}</td>
              <td data-label="Logs">
                <span class="cell">{pod.containers.map(logs)}</span>
              </td>
            </tr>
          );
        })}
      </Table>
    </Card>
  );
}

const ACTIONS = { install: 'Install', upgrade: 'Upgrade', rollback: 'Rollback', uninstall: 'Uninstall' };

function History({ page, application }: Props) {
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
                {ACTIONS[entry.action]} {entry.version}
                <small>{entry.operation ? `by ${entry.user}` : 'with Helm'}</small>
              </th>
              <td data-label="Revision">{entry.revision || 'None'}</td>
              <td data-label="Finished">{dateTime(entry.endedAt)}</td>
              <td data-label="Result">
                <Chip tone={entry.failure ? 'bad' : 'calm'} text={entry.failure ? 'Failed' : 'Succeeded'} />
                {entry.failure && <span class="cell-why">{sentence(entry.failure)}</span>}
              </td>
              <td class="end">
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

/** Does not poll, because each request lists the events on the API server. */
function Warnings({ application }: Props) {
  const [events, failed, reload] = useGet<Items<ApplicationEvent>>(`${restPath(application)}/warnings`);
  return (
    <Card
      title="Warnings"
      hint={!failed && events?.items.length === 0 && 'Kubernetes has no recent warnings for this application.'}
      actions={
        <Button icon="sync" onClick={() => void reload()}>
          Refresh
        </Button>
      }
    >
      <ProblemNotice problem={failed} />
      {!events && !failed && <Loading text="Reading the warnings" />}
      {events && events.items.length > 0 && (
        <Table label="Kubernetes warnings" columns={['Object', 'Reason', 'Message']}>
          {events.items.map(({ time, object, reason, message, count }) => (
            <tr>
              <th scope="row">
                {object}
                <small>
                  {dateTime(time)}
                  {count > 1 && `, ${count} times`}
                </small>
              </th>
              <td>
                <Chip tone="warn" icon="warn" text={reason} />
              </td>
              <td style={{ overflowWrap: 'anywhere' }}>{message}</td>
            </tr>
          ))}
        </Table>
      )}
    </Card>
  );
}
