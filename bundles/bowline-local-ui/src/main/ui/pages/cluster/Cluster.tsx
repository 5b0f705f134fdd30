import { useState } from 'preact/hooks';
import { isKubernetes, leads, type Cluster as Running, type Clusters } from '../../cluster';
import { many } from '../../format';
import { Button } from '../../parts/Button';
import { DialogButton } from '../../parts/Dialog';
import { Icon } from '../../parts/Icon';
import { ProblemNotice } from '../../parts/Notice';
import { PageHead } from '../../parts/PageHead';
import { useSubject } from '../../topic';
import { useStore } from '../../store';
import { UploadButton } from '../content/UploadButton';
import { missingRoleToDelete, missingRoleToLead, missingRoleToRun } from './actions';
import { AddNodes, DeleteCluster, RotateKeys } from './Changes';
import { CreateButton } from './CreateDialog';
import { Leaders } from './Leaders';
import { Nodes } from './Nodes';
import { UpgradeStopped, VersionButtons } from './Upgrade';

/** The Cluster page: the nodes and their actions, or a prompt to create a cluster. */
export function Cluster() {
  const { cluster: clusters } = useStore();
  const failed = useSubject('cluster', clusters !== null);
  const cluster = clusters?.cluster ?? null;
  return (
    <>
      <PageHead title="Cluster" lead={cluster && summary(cluster)}>
        {clusters && cluster && <Actions clusters={clusters} cluster={cluster} />}
      </PageHead>
      {!clusters && <ProblemNotice problem={failed} />}
      {clusters && !cluster && <Empty clusters={clusters} />}
      {cluster && <UpgradeStopped cluster={cluster} />}
      {cluster && <Leaders cluster={cluster} />}
      {cluster && <Nodes cluster={cluster} />}
      {cluster && cluster.afterTheft.length > 0 && <AfterTheft cluster={cluster} />}
    </>
  );
}

const THEFT_DISMISSED = 'bowline.theft-dismissed';

/** The steps name the stolen hosts, so the card returns after another theft. */
export function AfterTheft({ cluster }: { cluster: Running }) {
  const steps = cluster.afterTheft;
  const thefts = [cluster.id, ...steps].join('\n');
  const [dismissed, setDismissed] = useState(localStorage.getItem(THEFT_DISMISSED));
  const dismiss = () => {
    localStorage.setItem(THEFT_DISMISSED, thefts);
    setDismissed(thefts);
  };
  if (dismissed === thefts) return null;
  return (
    <section class="card" aria-labelledby="theft-title">
      <h2 id="theft-title">After the theft</h2>
      <p class="hint">Bowline cannot take these steps for you, and does not know whether you have taken them.</p>
      <ul class="manual-steps">
        {steps.map((step) => (
          <li key={step}>{step}.</li>
        ))}
      </ul>
      <Button onClick={dismiss}>Hide in this browser</Button>
    </section>
  );
}

function summary(cluster: Running): string {
  const leading = cluster.nodes.filter(leads).length;
  const workers = cluster.nodes.filter((node) => node.role === 'worker').length;
  const roles = [many(leading, 'control-plane node')];
  if (workers > 0) roles.push(many(workers, 'worker'));
  const verb = cluster.state.startsWith('upgrad') ? 'is being upgraded to' : 'runs';
  const runs = cluster.driver === 'roles-only' ? 'assigns roles to' : `${verb} ${cluster.provider} on`;
  return `${cluster.name} ${runs} ${roles.join(' and ')}.`;
}

function Empty({ clusters }: { clusters: Clusters }) {
  const hasBundle = clusters.providers.some(isKubernetes);
  return (
    <section class="empty dashed">
      <span class="emblem">
        <Icon name="cluster" />
      </span>
      <h2>No cluster yet</h2>
      <p>
        Applications run on a Kubernetes cluster, which Bowline creates from the linked hosts. One host is enough to
        start.{' '}
        {!hasBundle && (
          <>
            Upload a Kubernetes bundle first. <code>bowline pack kubernetes VERSION</code> makes one.
          </>
        )}
      </p>
      <div class="head-actions">
        {!hasBundle && <UploadButton />}
        <CreateButton clusters={clusters} />
      </div>
    </section>
  );
}

function Actions({ clusters, cluster }: { clusters: Clusters; cluster: Running }) {
  const state = useStore();
  return (
    <>
      <VersionButtons clusters={clusters} cluster={cluster} />
      {cluster.driver !== 'roles-only' && (
        <DialogButton
          icon="key"
          reason={missingRoleToLead(state) ?? clusters.cannotChange}
          dialog={(close) => <RotateKeys onClose={close} />}
        >
          Rotate keys
        </DialogButton>
      )}
      <DialogButton
        kind="primary"
        icon="link"
        reason={missingRoleToRun(state, cluster) ?? clusters.cannotChange}
        dialog={(close) => <AddNodes hosts={clusters.hosts} onClose={close} />}
      >
        Add nodes
      </DialogButton>
      <DialogButton
        icon="trash"
        reason={missingRoleToDelete(state, cluster) ?? clusters.cannotDelete}
        dialog={(close) => <DeleteCluster cluster={cluster} onClose={close} />}
      >
        Delete
      </DialogButton>
    </>
  );
}
