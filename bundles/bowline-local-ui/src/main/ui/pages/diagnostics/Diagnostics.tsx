import { url } from '../../http';
import { Button } from '../../parts/Button';
import { Card } from '../../parts/Card';
import { Icon } from '../../parts/Icon';
import { PageHead } from '../../parts/PageHead';
import { useStore } from '../../store';
import { Bundles } from './Bundles';

/** The Diagnostics page, which consists of cards registered by the core and other modules. */
export function Diagnostics() {
  return (
    <PageHead title="Diagnostics">
      <StateDump />
    </PageHead>
  );
}

export function BundlesCard() {
  return (
    <Card title="OSGi bundles and components">
      <Bundles />
    </Card>
  );
}

/** Downloads this host's copy of the group's replicated state. */
function StateDump() {
  const { session, host } = useStore();
  if (session?.role !== 'admin') {
    return (
      <Button
        icon="download"
        reason="Only admins can download the state dump, because it lists the hosts and their addresses."
        onClick={() => {}}
      >
        State dump
      </Button>
    );
  }
  return (
    <a class="button" href={url('/diagnostics/state')} download={`state-${host?.name ?? 'host'}.json`}>
      <Icon name="download" />
      State dump
    </a>
  );
}
