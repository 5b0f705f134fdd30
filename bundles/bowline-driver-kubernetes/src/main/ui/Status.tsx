import {
  Card,
  Chip,
  DialogButton,
  Loading,
  LongTable,
  Notice,
  ProblemNotice,
  sentence,
  StatusAge,
  useRole,
  useStatus,
  type Tone,
} from 'bowline';
import type {
  ClusterDetails,
  KubernetesStatus as Status,
  KubernetesStatusWorkload as Workload,
} from 'rest';
import { CheckDialog } from './Check';
import { isForming, shadeOf, type Shade } from './cluster';
import { RecoverDialog } from './Recovery';

const HEALTH: Record<Status['health'], [Tone, string]> = {
  healthy: ['good', 'Healthy'],
  degraded: ['warn', 'Degraded'],
  down: ['bad', 'Down'],
};

/** A node that takes too long to start is no longer `starting`. */
const onlyStarting = ({ health, problems }: Status, { nodes }: ClusterDetails) =>
  health === 'degraded' &&
  problems.every(({ code }) => code === 'node-not-ready') &&
  nodes.some(({ state, reason }) => state === 'starting' && reason) &&
  nodes.every(({ state }) => state === 'starting' || state === 'running');

export function StatusCard({ cluster, controlPlane }: { cluster: ClusterDetails; controlPlane: boolean }) {
  const { status, failed, stale } = useStatus<Status>('/cluster/status');
  const notAdmin = useRole('admin');
  const notDeployer = useRole('deployer');
  const forming = isForming(cluster);
  const shade = shadeOf(cluster, stale);
  const starting = status !== null && !stale && onlyStarting(status, cluster);
  const [tone, text]: [Tone, string] = forming || starting
    ? ['busy', 'Starting']
    : status && !stale
      ? HEALTH[status.health]
      : ['calm', 'Unknown'];
  const actions = (
    <>
      <Chip tone={tone} text={text} />
      {controlPlane && !forming && (
        <DialogButton icon="check" reason={notDeployer} dialog={(close) => <CheckDialog onClose={close} />}>
          Check
        </DialogButton>
      )}
      {controlPlane && !forming && (
        <DialogButton
          kind={status?.quorumLost ? 'danger' : 'quiet'}
          icon="undo"
          reason={notAdmin}
          dialog={(close) => <RecoverDialog backup="" onClose={close} />}
        >
          Recover
        </DialogButton>
      )}
    </>
  );
  return (
    <Card title="Kubernetes" actions={actions}>
      {forming && <Notice kind="info">The nodes are starting. {failed && sentence(failed.detail)}</Notice>}
      {!forming && <ProblemNotice problem={failed} />}
      {!status && !failed && <Loading text="Reading the status" />}
      {status && stale && <Notice kind="warn">The current state is unknown. This is the last known state.</Notice>}
      {status && !forming && starting && <Notice kind="info">{sentence(status.problems[0].detail)}</Notice>}
      {status && !forming && !starting && <Problems status={status} />}
      {status && <Facts status={status} stale={stale} />}
      {status && status.workloads.length > 0 && <Workloads status={status} shade={shade} />}
    </Card>
  );
}

function Problem({ status, index }: { status: Status; index: number }) {
  const { detail, fix } = status.problems[index];
  return (
    <Notice kind={status.health === 'down' && index === 0 ? 'bad' : 'warn'}>
      {index === 0 ? <strong>{sentence(detail)}</strong> : sentence(detail)}
      {fix && <p class="fix">{fix}</p>}
    </Notice>
  );
}

const MAX_PROBLEMS = 4;

/** The agent sorts the problems so that the root cause is first. A long list of its effects is collapsed. */
function Problems({ status }: { status: Status }) {
  const notices = status.problems.map((_, index) => <Problem status={status} index={index} />);
  if (notices.length <= MAX_PROBLEMS) return <>{notices}</>;
  return (
    <>
      {notices[0]}
      <details style={{ margin: '0 22px 16px' }}>
        <summary>{notices.length - 1} more problems</summary>
        <div class="fields folded">{notices.slice(1)}</div>
      </details>
    </>
  );
}

function Facts({ status, stale }: { status: Status; stale: boolean }) {
  const { api, virtualIp, virtualIpHolder } = status;
  return (
    <dl class="facts">
      <dt>API</dt>
      <dd>{api ? <code>{api}</code> : 'Unknown'}</dd>
      <dt>Virtual IP</dt>
      <dd>{virtualIp ? `${virtualIp}, held by ${virtualIpHolder || 'no reachable host'}` : 'None'}</dd>
      <StatusAge status={status} stale={stale} />
    </dl>
  );
}

const isDown = ({ ready, desired }: Workload) => ready === 0 && desired > 0;

/** Missing pods are only starting unless the agent reports a problem. */
function readiness(workload: Workload, hasProblems: boolean): Tone {
  if (workload.desired === 0) return 'calm';
  if (!hasProblems && workload.ready < workload.desired) return 'busy';
  return isDown(workload) ? 'bad' : workload.ready < workload.desired ? 'warn' : 'good';
}

function podCount({ ready, desired }: Workload) {
  if (desired > 0) return `${Math.min(ready, desired)} of ${desired} ready`;
  return ready > 0 ? 'Stopping' : 'None';
}

function Workloads({ status: { workloads, problems }, shade }: { status: Status; shade: Shade }) {
  const row = (one: Workload) => (
    <tr key={`${one.kind} ${one.name}`}>
      <th scope="row">{one.name}</th>
      <td data-label="Kind">{one.kind}</td>
      <td data-label="Pods">
        <Chip tone={shade(readiness(one, problems.length > 0))} text={podCount(one)} />
      </td>
    </tr>
  );
  return (
    <LongTable
      label="Workloads"
      columns={['Workload', 'Kind', 'Pods']}
      items={workloads.slice().sort((a, b) => a.name.localeCompare(b.name))}
      textOf={(one) => `${one.name} ${one.kind}`}
      isUrgent={(one) => one.ready < one.desired}
      row={row}
    />
  );
}
