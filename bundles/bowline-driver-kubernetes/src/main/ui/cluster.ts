import { useAgent, useEffect, usePolled, useState, useTopic } from 'bowline';
import type { ClusterDetails, ClusterView, KubernetesStatus } from 'rest';

/** A request can block on a lost API server, so a status expires after three polls without a response. */
const MAX_AGE_MS = 15_000;

/** Returns the cluster if it runs Kubernetes and is not being deleted, and this host's role in it. */
export function useKubernetes() {
  const found = useTopic<ClusterView>('cluster')?.cluster;
  const { host } = useAgent();
  const cluster = found?.driver === 'kubernetes' && found.state !== 'deleting' ? found : null;
  return { cluster, role: cluster?.nodes.find((node) => node.host === host?.id)?.role };
}

/** Polls the status. If `stale` is true, the status is only the last known one, and must not be shown in green. */
export function useStatus() {
  const [status, failed] = usePolled<KubernetesStatus>('/kubernetes');
  const { connected } = useAgent();
  const [expired, setExpired] = useState(false);
  useEffect(() => {
    setExpired(false);
    const timer = setTimeout(() => setExpired(true), MAX_AGE_MS);
    return () => clearTimeout(timer);
  }, [status]);
  return { status, failed, stale: failed !== null || !connected || expired };
}

/** Whether components are expected to be missing. A node that has failed is reported by the Cluster page itself. */
export const isForming = (cluster: ClusterDetails) => cluster.state === 'forming';
