import {
  Card,
  Dialog,
  go,
  Icon,
  isKubernetes,
  Link,
  Loading,
  Notice,
  PageHead,
  StatusProblem,
  UploadButton,
  useStatus,
  useAgent,
  useEffect,
  usePolled,
  useQuery,
  useQuorum,
  useRole,
  useState,
  useTopic,
  type Extension,
  type Items,
  type ComponentChildren,
} from 'bowline';
import type { ApplicationStatus as Application, ClusterView, ContentItem, PackageRow as Package } from 'rest';
import { isInstalled, qualifiedName, type Context } from './context';
import { DeployDialog } from './Deploy';
import { Details } from './Details';
import { PackagesCard } from './Packages';
import { ApplicationTable, SummaryTable } from './Status';
import './index.css';

const NO_CLUSTER = 'Applications need a Kubernetes cluster. Create one on the Cluster page.';

function ApplicationsPage() {
  const { status: list, failed, stale, reload } = useStatus<Items<Application>>('/applications');
  const [packages, packagesFailed, reloadPackages] = usePolled<Items<Package>>('/application-packages');
  const [dialog, open] = useState<ComponentChildren>(null);
  const clusters = useTopic<ClusterView>('cluster');
  const noCluster = clusters !== null && !isKubernetes(clusters.cluster);
  const name = useQuery('name');
  const wanted = useQuery('install');
  const noQuorum = useQuorum();
  const page: Context = {
    applications: list?.items ?? [],
    packages: packages?.items ?? [],
    stale,
    blocked: useRole('deployer') ?? noQuorum ?? (noCluster ? NO_CLUSTER : failed && `${failed.title}. ${failed.fix}`),
    reload: () => Promise.all([reload(), reloadPackages()]),
    open,
    close: () => open(null),
  };
  const shown = page.applications.find((one) => one.id === name || qualifiedName(one) === name);
  const notices = (
    <div class="fields" style={{ marginBottom: failed || stale || (name && !shown) ? '18px' : 0 }}>
      <StatusProblem problem={failed} />
      {list && stale && <Notice kind="warn">The current state is unknown. This is the last known state.</Notice>}
      {list && !stale && name && !shown && <Notice kind="info">The application {name} is not installed.</Notice>}
    </div>
  );
  const overview = (
    <>
      <PageHead title="Applications">
        <UploadButton />
      </PageHead>
      {notices}
      {!list && !failed && <Loading text="Reading the status" />}
      {page.applications.length > 0 && (
        <Card title="Status">
          <ApplicationTable applications={page.applications} stale={stale} />
        </Card>
      )}
      {list?.items.length === 0 && !stale && <Empty noCluster={noCluster} />}
      <PackagesCard page={page} loaded={packages !== null} failed={packagesFailed} />
    </>
  );
  return (
    <>
      {shown ? <Details key={shown.id} page={page} application={shown} notices={notices} /> : overview}
      {dialog}
      {wanted && list && <Requested key={wanted} page={page} wanted={wanted} />}
    </>
  );
}

/** Opens the dialog for `?install=NAME:VERSION`: an upgrade if the chart is installed, or else an installation. */
function Requested({ page, wanted }: { page: Context; wanted: string }) {
  const [loaded, setLoaded] = useState(false);
  useEffect(() => void page.reload().then(() => setLoaded(true)), []); // the list may predate the upload
  const name = wanted.replaceAll(' ', '+'); // a query string turns the plus sign of a version into a space
  // An upload knows a chart by its name in the registry, which is in lower case.
  const source = page.packages.find((one) => `${one.name}:${one.version}`.toLowerCase() === name.toLowerCase());
  const leave = () => {
    history.replaceState(null, '', '/applications'); // going back must not open the dialog again
    go('/applications');
  };
  useEffect(() => {
    if (!loaded || !source || page.blocked) return;
    const installed = page.applications.filter((one) => one.chart === source.name && isInstalled(one));
    const defaultName = source.name.toLowerCase();
    const namesake = page.applications.find((one) => one.name === defaultName && !isInstalled(one));
    const application = installed.find((one) => one.name === defaultName) ?? installed[0] ?? namesake;
    leave();
    page.open(<DeployDialog page={page} source={source} application={application} />);
  }, [loaded, source?.id, page.blocked]);
  if (!loaded || (source && !page.blocked)) return null;
  return (
    <Dialog title={`Install ${name.replace(':', ' ')}`} onClose={leave}>
      <Notice kind="info">{page.blocked ?? 'This host does not have that package. It may still be syncing.'}</Notice>
    </Dialog>
  );
}

function Empty({ noCluster }: { noCluster: boolean }) {
  return (
    <section class="empty dashed" style={{ paddingBlock: '36px', marginBottom: '18px' }}>
      <span class="emblem">
        <Icon name="box" />
      </span>
      <h2>{noCluster ? 'No Kubernetes cluster' : 'No applications are installed'}</h2>
      <p>{noCluster ? 'Applications need a Kubernetes cluster.' : 'Upload a package, and then install it.'}</p>
      {noCluster && <Link href="/cluster">Open the Cluster page</Link>}
    </section>
  );
}

/** Only a control-plane node knows the status, so other hosts do not poll for it. */
function OverviewCard() {
  const cluster = useTopic<ClusterView>('cluster')?.cluster;
  const { host } = useAgent();
  const role = cluster?.nodes.find((node) => node.host === host?.id)?.role;
  return isKubernetes(cluster) && role === 'control-plane' ? <Summary /> : null;
}

function Summary() {
  const { status: list, stale } = useStatus<Items<Application>>('/applications');
  const installed = list?.items.filter(isInstalled) ?? [];
  if (installed.length === 0) return null;
  const link = installed.length > 1 ? `All ${installed.length} applications` : 'Open the Applications page';
  return (
    <Card title="Applications" actions={<Link href="/applications">{link}</Link>}>
      <SummaryTable applications={installed} stale={stale} />
    </Card>
  );
}

const HELP = {
  doc: 'applications',
  about:
    'A package is one file that contains a Helm chart and its images. Create it with “bowline pack”, upload it ' +
    'here, and install it from a control-plane node. A failed upgrade is rolled back automatically. To make the ' +
    'next package smaller, download a receipt on the Site packages page and pass it to “bowline pack --have”.',
  commands: {
    'content:add FILE': 'Upload a package',
    'app:list --packages': 'List the packages',
    'app:install PACKAGE': 'Install an application',
    'app:list': 'List the applications',
    'app:status NAME': 'Show the problems, pods and links of an application',
    'app:status NAME --events': 'List the recent Kubernetes events of an application',
    'app:logs NAME --follow': 'Follow the logs of all pods',
    'app:configure NAME --set PATH=VALUE': 'Change a value and keep the version',
    'app:upgrade NAME': 'Upgrade to the highest suitable version',
    'app:restart NAME': 'Replace all pods',
    'app:stop NAME': 'Stop an application and keep its data',
    'app:start NAME': 'Start a stopped application',
    'app:rollback NAME': 'Restore an earlier revision',
    'app:uninstall NAME': 'Uninstall an application and keep its volumes',
  },
};

/** The name under which the registry serves a chart. Its tag has an underscore for the plus sign of a version. */
const CHART = /^bowline\.local\/charts\/([^:]+):(.+)$/;

/** Offers each chart in an upload. The page decides between an installation and an upgrade. */
function offers(item: ContentItem, clusters: ClusterView | null) {
  const blocked = clusters?.cluster ? undefined : 'You can install it once the cluster has been created.';
  return item.images
    .flatMap((image) => image.names)
    .flatMap((name) => {
      const [, chart, tag] = CHART.exec(name) ?? [];
      if (!chart) return [];
      const version = tag.replace('_', '+');
      const page = `/applications?install=${encodeURIComponent(`${chart}:${version}`)}`;
      return [{ what: `${chart} ${version}`, action: 'Install or upgrade', page, blocked }];
    });
}

export default {
  pages: [
    {
      order: 45,
      path: '/applications',
      title: 'Applications',
      group: 'Apps and data',
      icon: 'box',
      component: ApplicationsPage,
      help: HELP,
    },
  ],
  cards: [{ page: '/', order: 20, component: OverviewCard }],
  offers,
  // The titles are nouns, because the Activity page also shows them for failed and refused actions.
  auditTitles: {
    'application.cancel': 'Cancellation of an application change',
    'application.configure': 'Application configuration',
    'application.install': 'Application installation',
    'application.package-remove': 'Package removal',
    'application.restart': 'Application restart',
    'application.rollback': 'Application rollback',
    'application.start': 'Application start',
    'application.stop': 'Application stop',
    'application.uninstall': 'Application removal',
    'application.upgrade': 'Application upgrade',
  },
} satisfies Extension;
