import type { ComponentChildren } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import type { AreaSummary } from 'rest';
import type { ContentItem, ContentPage } from '../../api';
import { isKubernetes, type Clusters } from '../../cluster';
import { many, sentence } from '../../format';
import { useGet } from '../../hooks';
import { Button } from '../../parts/Button';
import { Card } from '../../parts/Card';
import { Icon } from '../../parts/Icon';
import { Link } from '../../parts/Link';
import { offersFor } from '../../registry';
import { groupRole, useStore, type State } from '../../store';
import { useUploads } from '../../uploads';
import { CreateButton } from '../cluster/CreateDialog';
import { UploadButton } from '../content/UploadButton';
import { Standalone } from '../hosts/Standalone';
import { TokenCard } from '../hosts/TokenCard';

const HIDDEN = 'bowline.checklist-hidden';
const CHARTS = '/content?search=bowline.local/charts/';
const MAX_PACKAGES = 3;

interface Step {
  title: string;
  state: 'done' | 'busy' | 'open' | 'later';
  text: ComponentChildren;
  actions?: ComponentChildren;
}

interface Props {
  areas: AreaSummary[];
  /** Opens the dialog that links this host. The dialog must outlive the checklist, which a follower does not show. */
  onLink: () => void;
}

/** Leads from a new host to a running application with backups. Disappears when every step is done. */
export function Checklist({ areas, onLink }: Props) {
  const state = useStore();
  const [hidden, setHidden] = useState(localStorage.getItem(HIDDEN) !== null);
  const [showToken, setShowToken] = useState(state.hosts.length === 1);
  const [charts, , reloadCharts] = useGet<ContentPage>(CHARTS);
  useEffect(() => void reloadCharts(), [state.content.total]);
  const isUploading = useUploads().some((upload) => upload.state === 'sending' || upload.state === 'verifying');
  const clusters = state.cluster;
  const runsOther = clusters?.cluster && !isKubernetes(clusters.cluster);
  if (hidden || !clusters || runsOther || groupRole(state) === 'follower') return null;

  const stateOf = (area: AreaSummary['area']) => areas.find((one) => one.area === area)?.state ?? 'unknown';
  const remaining = [stateOf('applications'), stateOf('backups')].includes('none');
  if (clusters.cluster && !remaining) return null;

  const steps = [
    linkHosts(state, () => setShowToken(!showToken), showToken),
    addKubernetes(clusters, isUploading),
    createCluster(clusters),
    installApplication(state, charts?.items ?? [], stateOf('applications')),
    setUpBackups(clusters, stateOf('backups')),
  ];
  const done = steps.filter((step) => step.state === 'done').length;
  const hide = () => {
    localStorage.setItem(HIDDEN, 'yes');
    setHidden(true);
  };
  const canLink = !clusters.cluster && !state.link?.cannotLink;
  return (
    <>
      <Card
        title="Set up your site"
        hint={`${done} of ${steps.length} steps are done.`}
        actions={
          <Button kind="quiet" label="Hide the checklist in this browser" onClick={hide}>
            Hide
          </Button>
        }
      >
        <ol class="checklist">
          {steps.map((step, index) => (
            <StepRow key={step.title} step={step} number={index + 1} />
          ))}
        </ol>
      </Card>
      {canLink && groupRole(state) === 'standalone' && <Standalone onLink={onLink} />}
      {showToken && !clusters.cluster && groupRole(state) === 'leader' && <TokenCard />}
    </>
  );
}

const WORDS: Record<Step['state'], string> = { done: 'done', busy: 'in progress', open: 'to do', later: 'for later' };

function StepRow({ step, number }: { step: Step; number: number }) {
  const { title, state, text, actions } = step;
  return (
    <li class={state}>
      <span class="number" aria-hidden="true">
        {state === 'done' ? <Icon name="check" /> : state === 'busy' ? <Icon name="sync" spin /> : number}
      </span>
      <div>
        <h3>
          {title}
          <span class="unseen">: {WORDS[state]}</span>
        </h3>
        <p>{text}</p>
      </div>
      {actions && <div class="head-actions">{actions}</div>}
    </li>
  );
}

function linkHosts(state: State, toggleToken: () => void, showsToken: boolean): Step {
  const title = 'Link hosts';
  if (state.cluster?.cluster) return { title, state: 'done', text: `The site has ${many(state.hosts.length, 'host')}.` };
  if (groupRole(state) === 'standalone') {
    const blocked = state.link?.cannotLink;
    const text = blocked
      ? `${sentence(blocked.title)} ${sentence(blocked.detail)} ${blocked.fix}`
      : 'Generate a token below, or paste one from another host. Skip this step if the site has only one host.';
    return { title, state: 'open', text };
  }
  const linked = state.hosts.length > 1;
  return {
    title,
    state: linked ? 'done' : 'open',
    text: linked
      ? `${many(state.hosts.length, 'host')} are linked. It takes three to keep running when any one of them fails.`
      : 'Copy the token, and paste it on another host.',
    actions: <Button onClick={toggleToken}>{showsToken ? 'Hide the token' : 'Link another host'}</Button>,
  };
}

const bundleOf = (clusters: Clusters) => clusters.providers.find((one) => isKubernetes(one) && one.content);

function addKubernetes(clusters: Clusters, isUploading: boolean): Step {
  const title = 'Add Kubernetes';
  const version = clusters.cluster?.provider ?? bundleOf(clusters)?.title;
  if (version) return { title, state: 'done', text: `${version} is uploaded.` };
  if (isUploading) return { title, state: 'busy', text: 'Your files are being uploaded.' };
  const text = (
    <>
      Upload a Kubernetes bundle. To make one, run <code>bowline pack kubernetes VERSION</code> on a computer with
      internet access. You can select your application’s package at the same time. If you were given a site package,
      upload only that.
    </>
  );
  return { title, state: 'open', text, actions: <UploadButton /> };
}

function createCluster(clusters: Clusters): Step {
  const title = 'Create the cluster';
  const { cluster } = clusters;
  if (cluster?.state === 'forming') {
    const running = cluster.nodes.filter((node) => node.state === 'running').length;
    const text = `${running} of ${many(cluster.nodes.length, 'node')} are running. This takes a few minutes.`;
    return { title, state: 'busy', text };
  }
  if (cluster) return { title, state: 'done', text: `${cluster.name} has ${many(cluster.nodes.length, 'node')}.` };
  const text = 'Bowline installs Kubernetes on the linked hosts, and chooses their roles.';
  if (!bundleOf(clusters)) return { title, state: 'later', text };
  return { title, state: 'open', text, actions: <CreateButton clusters={clusters} /> };
}

const isReady = (clusters: Clusters | null) => clusters?.cluster?.state === 'running';

function installApplication(state: State, uploads: ContentItem[], applications: AreaSummary['state']): Step {
  const title = 'Install an application';
  if (applications === 'busy') return { title, state: 'busy', text: 'An application is starting or changing.' };
  if (applications !== 'none' && applications !== 'unknown') {
    return { title, state: 'done', text: <Link href="/applications">Open the Applications page</Link> };
  }
  const packages = uploads
    .slice()
    .sort((a, b) => Date.parse(a.addedAt) - Date.parse(b.addedAt))
    .flatMap((item) => offersFor(state, item))
    .filter((offer) => offer.page.startsWith('/applications'))
    .slice(-MAX_PACKAGES);
  const text =
    packages.length > 0 ? (
      `Uploaded: ${packages.map((offer) => offer.what).join(', ')}.`
    ) : (
      <>
        Upload a package. To make one from a Helm chart, run <code>bowline pack CHART</code> on a computer with internet
        access.
      </>
    );
  if (!isReady(state.cluster)) return { title, state: 'later', text };
  const offers = packages.map(({ page, what }) => (
    <Link key={page} class="button primary" href={page}>
      Install {what}
    </Link>
  ));
  return { title, state: 'open', text, actions: offers.length > 0 ? offers : <UploadButton /> };
}

function setUpBackups(clusters: Clusters, backups: AreaSummary['state']): Step {
  const title = 'Set up backups';
  if (backups !== 'none' && backups !== 'unknown') return { title, state: 'done', text: 'Backups are scheduled.' };
  const text = 'Schedule backups to another disk. They bring the site back, with its data, even if all hosts are lost.';
  if (!isReady(clusters)) return { title, state: 'later', text };
  const button = (
    <Link class="button" href="/backups?setup">
      Set up backups
    </Link>
  );
  return { title, state: 'open', text, actions: button };
}
