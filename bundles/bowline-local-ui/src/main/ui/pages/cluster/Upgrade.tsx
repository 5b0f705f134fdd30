import { useState } from 'preact/hooks';
import type { Cluster, Clusters, Provider } from '../../cluster';
import { Button } from '../../parts/Button';
import { Notice } from '../../parts/Notice';
import { PlanConfirm } from '../../parts/PlanConfirm';
import { useStore } from '../../store';
import { after, missingRoleToRun, ROOT } from './actions';
import { Providers, unlessAmbiguous } from './ProviderChoice';

interface Props {
  clusters: Clusters;
  cluster: Cluster;
}

/** The "Upgrade" button, plus a "Roll back" button if there is a previous version. */
export function VersionButtons({ clusters, cluster }: Props) {
  const state = useStore();
  const [selected, select] = useState<'upgrade' | 'rollback' | null>(null);
  if (cluster.content === null) return null;
  const blocked = missingRoleToRun(state, cluster) ?? clusters.cannotChange;
  const versions = clusters.providers.filter((one) => one.driver === cluster.driver);
  return (
    <>
      <Button icon="updates" reason={blocked} onClick={() => select('upgrade')}>
        Upgrade
      </Button>
      {cluster.previous && (
        <Button icon="undo" reason={blocked} onClick={() => select('rollback')}>
          Roll back
        </Button>
      )}
      {selected === 'upgrade' && (
        <Upgrade cluster={cluster} versions={versions} onClose={() => select(null)} />
      )}
      {selected === 'rollback' && (
        <PlanConfirm
          title={`Roll back ${cluster.name}?`}
          method="POST"
          path={`${ROOT}/rollback`}
          after={after}
          onClose={() => select(null)}
        >
          <p>
            The nodes will return to <strong>{cluster.previous}</strong>. Their data will not be rolled back.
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
  const [version, setVersion] = useState(unlessAmbiguous(fit.length === 1 ? fit[0] : null, versions));
  const [workersFirst, setWorkersFirst] = useState(false);
  return (
    <PlanConfirm
      title={`Upgrade ${cluster.name}?`}
      method="POST"
      path={`${ROOT}/upgrade`}
      body={{ content: version?.content, workersFirst }}
      open={version ? null : 'Select a version.'}
      after={after}
      onClose={onClose}
    >
      <Providers
        legend={`From ${cluster.provider} to`}
        providers={versions}
        provider={version}
        onProvider={setVersion}
      >
        <p class="hint">To add a version to this list, upload it on the Content page.</p>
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

/** Reports that an upgrade has stopped and explains how to proceed. */
export function UpgradeStopped({ cluster }: { cluster: Cluster }) {
  if (cluster.state !== 'upgrade-stopped') return null;
  return (
    <Notice kind="bad">
      <strong>The upgrade to {cluster.provider} has stopped</strong>
      <p>The upgrade failed on one node. The remaining nodes keep their current version.</p>
      <p class="fix">Check that node’s logs. Then roll back, or upgrade to another version.</p>
    </Notice>
  );
}
