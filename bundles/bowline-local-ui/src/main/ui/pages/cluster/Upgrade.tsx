import { useState } from 'preact/hooks';
import type { Cluster, Clusters, Provider } from '../../cluster';
import { Button } from '../../parts/Button';
import { Notice } from '../../parts/Notice';
import { PlanConfirm } from '../../parts/PlanConfirm';
import { useStore } from '../../store';
import { after, notYoursToRun, ROOT } from './actions';
import { Providers } from './ProviderChoice';

interface Props {
  clusters: Clusters;
  cluster: Cluster;
}

/** Upgrade, and Roll back if there is a version to go back to. */
export function VersionButtons({ clusters, cluster }: Props) {
  const state = useStore();
  const [asked, ask] = useState<'upgrade' | 'rollback' | null>(null);
  if (cluster.content === null) return null;
  const closed = notYoursToRun(state, cluster) ?? clusters.cannotChange;
  const versions = clusters.providers.filter((one) => one.driver === cluster.driver);
  return (
    <>
      <Button icon="updates" reason={closed} onClick={() => ask('upgrade')}>
        Upgrade
      </Button>
      {cluster.previous && (
        <Button icon="undo" reason={closed} onClick={() => ask('rollback')}>
          Roll back
        </Button>
      )}
      {asked === 'upgrade' && (
        <Upgrade cluster={cluster} versions={versions} onClose={() => ask(null)} />
      )}
      {asked === 'rollback' && (
        <PlanConfirm
          title={`Roll ${cluster.name} back?`}
          method="POST"
          path={`${ROOT}/rollback`}
          after={after}
          onClose={() => ask(null)}
        >
          <p>
            The nodes go back to <strong>{cluster.previous}</strong>. Their data stays as it is now.
          </p>
        </PlanConfirm>
      )}
    </>
  );
}

interface UpgradeProps {
  cluster: Cluster;
  versions: Provider[];
  onClose: () => void;
}

function Upgrade({ cluster, versions, onClose }: UpgradeProps) {
  const fit = versions.filter((one) => !one.unfit && one.content !== cluster.content);
  const [version, setVersion] = useState<Provider | null>(fit.length === 1 ? fit[0] : null);
  const [workersFirst, setWorkersFirst] = useState(false);
  return (
    <PlanConfirm
      title={`Upgrade ${cluster.name}?`}
      method="POST"
      path={`${ROOT}/upgrade`}
      body={{ content: version?.content, workersFirst }}
      open={version ? null : 'Choose a version first.'}
      after={after}
      onClose={onClose}
    >
      <Providers
        legend={`From ${cluster.provider} to`}
        providers={versions}
        provider={version}
        onProvider={setVersion}
      >
        <p class="hint">To get another version here, upload it on the page Content.</p>
      </Providers>
      {cluster.nodes.some((node) => node.role === 'worker') && (
        <label class="option">
          <input
            type="checkbox"
            checked={workersFirst}
            onChange={() => setWorkersFirst(!workersFirst)}
          />
          Upgrade the workers first
        </label>
      )}
    </PlanConfirm>
  );
}

/** Says where an upgrade has stopped, and what can be done. */
export function UpgradeStopped({ cluster }: { cluster: Cluster }) {
  if (cluster.state !== 'upgrade-stopped') return null;
  return (
    <Notice kind="bad">
      <strong>The upgrade to {cluster.provider} has stopped</strong>
      <p>It has failed on a node. The nodes that it has not reached keep their version.</p>
      <p class="fix">Look at the logs of that node. Then roll back, or upgrade to another version.</p>
    </Notice>
  );
}
