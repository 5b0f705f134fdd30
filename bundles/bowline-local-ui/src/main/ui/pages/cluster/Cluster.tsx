import { useState } from 'preact/hooks';
import { leads, type Cluster as Running, type Clusters } from '../../cluster';
import { many } from '../../format';
import { Button } from '../../parts/Button';
import { DialogButton } from '../../parts/Dialog';
import { Icon } from '../../parts/Icon';
import { ProblemNotice } from '../../parts/Notice';
import { PageHead } from '../../parts/PageHead';
import { useSubject } from '../../topic';
import { useStore } from '../../store';
import { notYours, notYoursToDelete, notYoursToRun } from './actions';
import { AddNodes, DeleteCluster } from './Changes';
import { CreateDialog } from './CreateDialog';
import { Leaders } from './Leaders';
import { Nodes } from './Nodes';
import { UpgradeStopped, VersionButtons } from './Upgrade';

/** The group's cluster: none yet, or its nodes and what can be done with them. */
export function Cluster() {
  const { cluster: clusters } = useStore();
  const failed = useSubject('cluster', clusters !== null);
  const cluster = clusters?.cluster ?? null;
  return (
    <>
      <PageHead title="Cluster" lead={cluster ? summary(cluster) : 'Linked hosts that run something together.'}>
        {clusters && cluster && <Actions clusters={clusters} cluster={cluster} />}
      </PageHead>
      {!clusters && <ProblemNotice problem={failed} />}
      {clusters && !cluster && <Empty clusters={clusters} />}
      {cluster && <UpgradeStopped cluster={cluster} />}
      {cluster && <Leaders cluster={cluster} />}
      {cluster && <Nodes cluster={cluster} />}
    </>
  );
}

function summary(cluster: Running): string {
  const leading = cluster.nodes.filter(leads).length;
  const workers = cluster.nodes.filter((node) => node.role === 'worker').length;
  const roles = [many(leading, 'control-plane node')];
  if (workers > 0) roles.push(many(workers, 'worker'));
  const verb = cluster.state.startsWith('upgrad') ? 'is being upgraded to' : 'runs';
  const runs = cluster.driver === 'roles-only' ? 'gives roles to' : `${verb} ${cluster.provider} on`;
  return `${cluster.name} ${runs} ${roles.join(' and ')}.`;
}

function Empty({ clusters }: { clusters: Clusters }) {
  const state = useStore();
  const [asked, ask] = useState(false);
  return (
    <>
      <section class="empty dashed">
        <span class="emblem">
          <Icon name="cluster" />
        </span>
        <h2>No cluster yet</h2>
        <p>
          Linked hosts that are Ready and Synced get a role: control-plane nodes decide and lead
          beside each other, workers only run. One host is enough to begin with.
        </p>
        <Button
          kind="primary"
          icon="cluster"
          reason={notYours(state) ?? clusters.cannotCreate}
          reasonAs="note"
          onClick={() => ask(true)}
        >
          Create cluster
        </Button>
      </section>
      {asked && <CreateDialog clusters={clusters} onClose={() => ask(false)} />}
    </>
  );
}

function Actions({ clusters, cluster }: { clusters: Clusters; cluster: Running }) {
  const state = useStore();
  return (
    <>
      <VersionButtons clusters={clusters} cluster={cluster} />
      <DialogButton
        icon="link"
        reason={notYoursToRun(state, cluster) ?? clusters.cannotChange}
        dialog={(close) => <AddNodes hosts={clusters.hosts} onClose={close} />}
      >
        Add nodes
      </DialogButton>
      <DialogButton
        kind="danger"
        icon="trash"
        reason={notYoursToDelete(state, cluster) ?? clusters.cannotDelete}
        dialog={(close) => <DeleteCluster cluster={cluster} onClose={close} />}
      >
        Delete
      </DialogButton>
    </>
  );
}
