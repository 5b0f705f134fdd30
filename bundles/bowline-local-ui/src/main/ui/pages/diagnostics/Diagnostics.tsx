import { url } from '../../http';
import { Button } from '../../parts/Button';
import { Card } from '../../parts/Card';
import { Icon } from '../../parts/Icon';
import { PageHead } from '../../parts/PageHead';
import { useStore } from '../../store';
import { Bundles } from '../updates/Bundles';

/** The page consists of cards, which the core and other modules register. */
export function Diagnostics() {
  return (
    <PageHead title="Diagnostics" lead="How each host is, as it says itself and as it is seen from here.">
      <StateDump />
    </PageHead>
  );
}

export function BundlesCard() {
  return (
    <Card title="Bundles and components">
      <Bundles />
    </Card>
  );
}

/** What this host holds as agreed by its group, as a file. */
function StateDump() {
  const { session, host } = useStore();
  if (session?.role !== 'admin') {
    return (
      <Button
        icon="download"
        reason="Only an admin may have it: members and their addresses stand in it."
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
