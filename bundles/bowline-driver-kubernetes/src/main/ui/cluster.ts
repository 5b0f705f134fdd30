import { isKubernetes, useAgent, useTopic, type Tone } from 'bowline';
import type { ClusterDetails, ClusterView } from 'rest';

/** Returns the cluster if it runs Kubernetes and is not being deleted, and this host's role in it. */
export function useKubernetes() {
  const found = useTopic<ClusterView>('cluster')?.cluster;
  const { host } = useAgent();
  const cluster = found && isKubernetes(found) && found.state !== 'deleting' ? found : null;
  return { cluster, role: cluster?.nodes.find((node) => node.host === host?.id)?.role };
}

/** Whether components are expected to be missing. A node that has failed is reported by the Cluster page itself. */
export const isForming = (cluster: ClusterDetails) => cluster.state === 'forming';

/** Adjusts a colour to how far the status can be trusted. */
export type Shade = (tone: Tone) => Tone;

export function shadeOf(cluster: ClusterDetails, stale: boolean): Shade {
  return (tone) => (stale ? 'calm' : isForming(cluster) && ['bad', 'warn'].includes(tone) ? 'busy' : tone);
}
