import { Card, Chip, dateTime, Link, sentence, StatusAge, Table, useStatus, type Items, type Tone } from 'bowline';
import type { ApplicationStatus as Application } from 'rest';
import { pagePath, ROW, type Props } from './context';
import { absent, Health, isUnknown, Links, readiness } from './Status';

export function Overview({ page, application }: Props) {
  const { chart, version, appVersion, revision } = application;
  return (
    <Card title="Status" actions={<Health application={application} stale={page.stale} />}>
      <dl class="facts">
        <dt>Links</dt>
        <dd>
          <Links application={application} />
        </dd>
        <dt>Version</dt>
        <dd>
          {version ? `${chart} ${version}, revision ${revision}` : absent(application)}{' '}
          {appVersion && appVersion !== version && <span class="hint">(app version {appVersion})</span>}
        </dd>
        <dt>Namespace</dt>
        <dd>{application.namespace}</dd>
        <dt>Pods</dt>
        <dd>{readiness({ application, stale: page.stale })}</dd>
        {application.volumes.length > 0 && <Volumes page={page} application={application} />}
        <StatusAge status={application} stale={page.stale} />
      </dl>
    </Card>
  );
}

/** The part of a row of `GET /volumes` that is shown here. */
interface VolumeState {
  claim: string;
  state: string;
  /** Why the state is expected, and so no alarm; otherwise empty. */
  note: string;
}

const FORMER = ['replaced', 'unrecorded'];

const VOLUME_TONES: Record<string, Tone> = {
  protected: 'good',
  degraded: 'warn',
  unprotected: 'bad',
  unavailable: 'bad',
};

/** The volumes module decides the state, so that it is the same as on the Volumes page. */
function Volumes({ application }: Props) {
  const { status, stale } = useStatus<Items<VolumeState>>('/volumes');
  return (
    <>
      <dt>Volumes</dt>
      <dd>
        {application.volumes.map(({ namespace, claim }) => {
          const name = `${namespace}/${claim}`;
          const row = status?.items.find((one) => one.claim === name && !FORMER.includes(one.state));
          const state = row && !stale ? row.state : 'unknown';
          const tone = row?.note && state !== 'protected' ? 'calm' : (VOLUME_TONES[state] ?? 'calm');
          return (
            <p style={ROW}>
              <Link href={`/volumes?claim=${name}`}>{claim}</Link>
              {(status || stale) && (
                <Chip tone={calmed(application, tone)} text={state[0].toUpperCase() + state.slice(1)} />
              )}
              {row?.note && !stale && <span class="hint">{sentence(row.note)}</span>}
            </p>
          );
        })}
      </dd>
    </>
  );
}

/** What an operation causes is not an alarm. */
const calmed = ({ health }: Application, tone: Tone): Tone =>
  health === 'pending' && (tone === 'warn' || tone === 'bad') ? 'busy' : tone;

function podState({ ready, status }: Application['pods'][number]): [Tone, string] {
  if (/^(Completed|Succeeded|Terminating|Unknown)$/.test(status)) return ['calm', status];
  if (status === 'Running') return ready ? ['good', status] : ['warn', 'Running, not ready'];
  return [/^(Pending|ContainerCreating|PodInitializing|Init:\d.*)$/.test(status) ? 'busy' : 'bad', status];
}

function workloadState({ ready, desired, stopped }: Application['workloads'][number]): [Tone, string] {
  if (stopped && desired === 0) return ['calm', 'Stopped'];
  const tone = desired === 0 ? 'calm' : ready === 0 ? 'bad' : ready < desired ? 'warn' : 'good';
  return [tone, `${ready} of ${desired} ready`];
}

export function Pods({ page, application }: Props) {
  const { id, workloads, pods } = application;
  const unknown = isUnknown({ application, stale: page.stale }); // a last known state is never shown in colour
  const chip = ([tone, text]: [Tone, string]) => (
    <Chip tone={unknown ? 'calm' : calmed(application, tone)} text={text} />
  );
  return (
    <>
      {workloads.length > 0 && (
        <Card title="Workloads">
          <Table label="Workloads of the application" columns={['Workload', 'Kind', 'Pods']}>
            {workloads.map((workload) => (
              <tr>
                <th scope="row">{workload.name}</th>
                <td data-label="Kind">{workload.kind}</td>
                <td data-label="Pods">{chip(workloadState(workload))}</td>
              </tr>
            ))}
          </Table>
        </Card>
      )}
      <Card title="Pods" hint={pods.length === 0 && (unknown ? 'The pods are unknown.' : 'There are no pods.')}>
        {pods.length > 0 && (
          <Table label="Pods of the application" columns={['Pod', 'Host', 'Status', 'Restarts']} actions>
            {pods.map((pod) => (
              <tr key={`${pod.namespace}/${pod.name}`}>
                <th scope="row">
                  {pod.name}
                  <small>Created {dateTime(pod.createdAt)}</small>
                </th>
                <td data-label="Host">{pod.hostName || 'Not scheduled'}</td>
                <td data-label="Status">{chip(podState(pod))}</td>
                <td data-label="Restarts">{pod.restarts}</td>
                <td class="end">
                  <Link href={`${pagePath(id, 'logs')}&pod=${pod.name}`} aria-label={`Log of ${pod.name}`}>
                    Log
                  </Link>
                </td>
              </tr>
            ))}
          </Table>
        )}
      </Card>
    </>
  );
}
