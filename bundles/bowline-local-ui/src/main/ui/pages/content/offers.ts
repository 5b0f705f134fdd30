import type { ContentItem } from '../../api';
import type { Clusters } from '../../cluster';
import type { Offer } from '../../extension';

/** Recognises releases, Kubernetes bundles and providers. */
export function coreOffers(item: ContentItem, clusters: Clusters | null): Offer[] {
  if (item.kind === 'agent') return [{ what: 'a release of Bowline', action: 'Review the update', page: '/updates' }];
  const provider = clusters?.providers.find((one) => one.content === item.digest);
  if (!clusters || !provider) return [];
  const { cluster } = clusters;
  if (!cluster) return [{ what: provider.title, action: 'Create cluster', page: `/cluster?create=${item.digest}` }];
  const isUpgrade = cluster.driver === provider.driver && cluster.content !== item.digest;
  return isUpgrade ? [{ what: provider.title, action: 'Review the upgrade', page: '/cluster' }] : [];
}
