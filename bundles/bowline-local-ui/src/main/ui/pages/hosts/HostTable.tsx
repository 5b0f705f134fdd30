import { useState } from 'preact/hooks';
import type { HostRow } from '../../api';
import { Table } from '../../parts/Table';
import { useNow, useStore } from '../../store';
import { ForgetHost, UnlinkHost } from './HostActions';
import { HostCheckDialog } from './HostCheckDialog';
import { HostDetails } from './HostDetails';
import { Row, type Ask } from './Row';

const COLUMNS = [
  'IP address',
  'Name',
  'Role',
  'Status',
  'Content',
  'Health',
  'Version',
  'Last contact',
];

/** The table of linked hosts, the same on every host. */
export function HostTable({ title }: { title: string }) {
  useNow(5000);
  const { hosts } = useStore();
  const [asked, ask] = useState<{ host: HostRow; what: Ask } | null>(null);
  return (
    <section class="card flush" aria-labelledby="hosts-title">
      <h2 id="hosts-title">
        {title} {hosts.length > 1 && <span class="count">{hosts.length}</span>}
      </h2>
      <Table label={title} columns={COLUMNS}>
        {hosts.map((host) => (
          <Row key={host.id} host={host} ask={(what) => ask({ host, what })} />
        ))}
      </Table>
      {asked && <Asked host={asked.host} what={asked.what} onClose={() => ask(null)} />}
    </section>
  );
}

interface AskedProps {
  host: HostRow;
  what: Ask;
  onClose: () => void;
}

function Asked({ host, what, onClose }: AskedProps) {
  const { hosts } = useStore();
  const now = hosts.find((row) => row.id === host.id) ?? host;
  if (what === 'details') return <HostDetails host={now} onClose={onClose} />;
  if (what === 'check') return <HostCheckDialog host={now} onClose={onClose} />;
  if (what === 'unlink') return <UnlinkHost host={host} onClose={onClose} />;
  return <ForgetHost host={host} onClose={onClose} />;
}
