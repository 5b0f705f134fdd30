import {
  Button,
  CancelOperation,
  Link,
  Notice,
  PageHead,
  sentence,
  usePolled,
  useQuery,
  useTopic,
  type ComponentChildren,
} from 'bowline';
import type { ClusterView, Operation } from 'rest';
import { isInstalled, pagePath, whyBlocked, type Props } from './context';
import { ConfigureDialog, DeployDialog } from './Deploy';
import { Events, History } from './History';
import { FailureLogButton, Logs, Notes } from './Logs';
import { Overview, Pods } from './Overview';
import { SwitchDialog, UninstallDialog } from './Plan';

/** The first tab has no query parameter. Other modules rely on that to add their cards to it. */
const TABS: [name: string, title: string, component: (props: Props) => ComponentChildren][] = [
  ['', 'Overview', Overview],
  ['pods', 'Pods', Pods],
  ['logs', 'Logs', Logs],
  ['events', 'Events', Events],
  ['history', 'History', History],
  ['notes', 'Notes', Notes],
];

export function Details({ page, application, notices }: Props & { notices: ComponentChildren }) {
  const { id, problems, lastFailure, operation, activity } = application;
  const props = { page, application };
  const wanted = useQuery('tab');
  const [tab, , Content] = TABS.find(([name]) => name === wanted) ?? TABS[0];
  return (
    <>
      <PageHead title={id} lead={<Link href="/applications">All applications</Link>}>
        {isInstalled(application) ? <Actions {...props} /> : <Leftovers {...props} />}
      </PageHead>
      {notices}
      <div class="app-notices">
        {problems.length > 0 && <Problems {...props} />}
        {operation ? <Running key={operation} {...props} /> : null}
        {activity && !operation ? <Notice kind="info">In progress: {sentence(activity)}</Notice> : null}
        {lastFailure && !operation ? (
          <Notice kind="bad">
            <strong>The last operation failed</strong>
            <p style={{ whiteSpace: 'pre-wrap', marginBottom: '8px' }}>{sentence(lastFailure)}</p>
            <div class="app-row">
              {application.unreverted && (
                <Link class="button primary" href={pagePath(id, 'history')}>
                  Choose a revision to roll back to
                </Link>
              )}
              <FailureLogButton {...props} text="Show the saved log" />
            </div>
          </Notice>
        ) : null}
      </div>
      <nav class="app-tabs" aria-label="Sections of the application">
        {TABS.map(([name, title]) => (
          <Link href={pagePath(id, name)} aria-current={name === tab ? 'true' : undefined}>
            {title}
          </Link>
        ))}
      </nav>
      <Content {...props} />
    </>
  );
}

function Actions(props: Props) {
  const { page, application } = props;
  const reason = whyBlocked(page, application);
  const incomplete = application.unreverted ? 'The last change failed. Roll back, configure or upgrade instead.' : null;
  const stopped = application.health === 'stopped';
  const partlyStopped = application.workloads.some((one) => one.stopped);
  const source = page.packages.find((one) => one.name === application.chart);
  const noPackage = source ? null : `Upload a package of ${application.chart} first.`;
  const open = (action: 'restart' | 'stop' | 'start') => () => page.open(<SwitchDialog {...props} action={action} />);
  return (
    <>
      {partlyStopped ? (
        <Button kind={incomplete ? 'plain' : 'primary'} icon="play" reason={reason ?? incomplete} onClick={open('start')}>
          Start
        </Button>
      ) : (
        <Button icon="sync" reason={reason ?? incomplete} onClick={open('restart')}>
          Restart
        </Button>
      )}
      {!stopped && (
        <Button icon="pause" reason={reason} onClick={open('stop')}>
          Stop
        </Button>
      )}
      <Button icon="sliders" reason={reason ?? noPackage} onClick={() => page.open(<ConfigureDialog {...props} />)}>
        Configure
      </Button>
      <Button icon="updates" reason={reason ?? noPackage} onClick={() => page.open(<DeployDialog {...props} />)}>
        Upgrade
      </Button>
      <Button icon="trash" reason={reason} onClick={() => page.open(<UninstallDialog {...props} />)}>
        Uninstall
      </Button>
    </>
  );
}

/** The actions for the volumes or the failure that an application has left. */
function Leftovers(props: Props) {
  const { page, application } = props;
  const reason = whyBlocked(page, application);
  const chart = application.chart || application.name;
  const source = page.packages.find((one) => one.name === chart);
  return (
    <>
      <Button icon="trash" reason={reason} onClick={() => page.open(<UninstallDialog {...props} />)}>
        Remove
      </Button>
      <Button
        kind="primary"
        icon="updates"
        reason={reason ?? (source ? null : `Select a package under All applications, and name it ${application.name}.`)}
        onClick={() => page.open(<DeployDialog {...props} source={source} />)}
      >
        Install
      </Button>
    </>
  );
}

/** The states of a cluster in which Bowline restarts the API servers. */
const RESTARTING = ['upgrading', 'rotating'];

/** The root cause comes first, and the other problems are usually its consequences. */
function Problems({ application: { problems, health } }: Props) {
  const [cause, ...others] = problems;
  const cluster = useTopic<ClusterView>('cluster')?.cluster;
  const hasLostNode = cluster?.nodes.some((node) => node.state === 'away' || node.state === 'failed');
  const isExpected = health === 'unknown' && cluster && RESTARTING.includes(cluster.state) && !hasLostNode;
  return (
    <Notice kind={health === 'down' ? 'bad' : isExpected ? 'info' : 'warn'}>
      <strong>{sentence(cause.detail)}</strong>
      {isExpected && <p>A change of the cluster is in progress, and restarts its API servers one at a time.</p>}
      {cause.fix && <p class="fix">{cause.fix}</p>}
      {others.length > 0 && (
        <ul class="lines">
          {others.map(({ detail, fix }) => (
            <li>
              {sentence(detail)} {fix !== cause.fix && fix}
            </li>
          ))}
        </ul>
      )}
    </Notice>
  );
}

function Running({ page, application }: Props) {
  const { activity, waitingFor, ready, desired } = application;
  const [operation, failed] = usePolled<Operation>(`/operations/${encodeURIComponent(application.operation)}`);
  const isCrashing = application.pods.some((pod) => !pod.ready && pod.restarts > 0);
  const message = failed ? `The progress is unknown. ${sentence(failed.title)}` : operation?.steps.at(-1)?.message;
  return (
    <Notice kind="info">
      <strong>{activity}</strong>
      {message && <p style={{ marginBottom: '8px' }}>{message}</p>}
      {operation?.reason && <p style={{ marginBottom: '8px' }}>{sentence(operation.reason.detail)}</p>}
      {waitingFor.length > 0 && desired > 0 && (
        <details class="app-details" open={isCrashing} style={{ marginBottom: '8px' }}>
          <summary>{`${ready} of ${desired} pods are ready`}</summary>
          <ul class="lines">
            {waitingFor.map((state) => (
              <li>{sentence(state)}</li>
            ))}
          </ul>
        </details>
      )}
      {operation?.cancelling && <CancelOperation operation={operation} after={page.reload} />}
    </Notice>
  );
}
