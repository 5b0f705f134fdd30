import { useState } from 'preact/hooks';
import type { HostRow } from '../../api';
import { Table } from '../../parts/Table';
import { useNow, useStore } from '../../store';
import { ForgetHost, UnlinkHost } from './HostActions';
import { HostCheckDialog } from './HostCheckDialog';
import { HostDetails } from './HostDetails';
import { Row, type HostAction } from './Row';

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

/** The table of linked hosts, which is identical on every host. */
export function HostTable({ title }: { title: string }) {
  useNow(5000);
  const { hosts } = useStore();
  const [selected, select] = useState<{ host: HostRow; action: HostAction } | null>(null);
  return (
    <section class="card flush" aria-labelledby="hosts-title">
      <h2 id="hosts-title">
        {title} {hosts.length > 1 && <span class="count">{hosts.length}</span>}
      </h2>
      <Table label={title} columns={COLUMNS}>
        {hosts.map((host) => (
          <Row key={host.id} host={host} onAction={(action) => select({ host, action })} />
        ))}
      </Table>
      {selected && <HostDialog host={selected.host} action={selected.action} onClose={() => select(null)} />}
    </section>
  );
}

interface HostDialogProps {
  host: HostRow;
  action: HostAction;
  onClose: () => void;
}

function HostDialog({ host, action, onClose }: HostDialogProps) {
  const { hosts } = useStore();
  const now = hosts.find((row) => row.id === host.id) ?? host;
  if (action === 'details') return <HostDetails host={now} onClose={onClose} />;
  if (action === 'check') return <HostCheckDialog host={now} onClose={onClose} />;
  if (action === 'unlink') return <UnlinkHost host={host} onClose={onClose} />;
  return <ForgetHost host={host} onClose={onClose} />;
}
