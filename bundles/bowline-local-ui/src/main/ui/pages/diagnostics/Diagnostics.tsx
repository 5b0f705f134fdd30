import { url } from '../../http';
import { Button } from '../../parts/Button';
import { Icon } from '../../parts/Icon';
import { useStore } from '../../store';
import { Bundles } from '../updates/Bundles';
import { Alerts } from './Alerts';
import { Backup } from './Backup';
import { Power } from './Power';
import { Reachability } from './Reachability';
import { Support } from './Support';
import { Transport } from './Transport';

/** How the hosts are, what can be done about it, and what to hand to who helps. */
export function Diagnostics() {
  return (
    <>
      <div class="page-head">
        <div>
          <h1>Diagnostics</h1>
          <p class="lead">How each host is, as it says itself and as it is seen from here.</p>
        </div>
        <StateDump />
      </div>
      <Reachability />
      <Support />
      <Backup />
      <Alerts />
      <Transport />
      <Power />
      <section class="card flush" aria-labelledby="bundles-title">
        <h2 id="bundles-title">Bundles and components</h2>
        <Bundles />
      </section>
    </>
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
        reasonAs="tip"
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
