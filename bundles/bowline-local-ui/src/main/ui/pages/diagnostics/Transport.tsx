import { useState } from 'preact/hooks';
import { call } from '../../http';
import { Button } from '../../parts/Button';
import { Card } from '../../parts/Card';
import { Confirm } from '../../parts/Dialog';
import { Table } from '../../parts/Table';
import { needsRole, useStore } from '../../store';
import { describeTransports, transportName, useTransports, type Transports } from '../../transports';

const KNOWN = ['tls', 'ssh'];

/** Shows the transport used for each peer, and lets an admin change the preferred transport. */
export function Transport() {
  const state = useStore();
  const { hosts } = state;
  const [known, setKnown] = useTransports();
  const [selected, select] = useState<string | null>(null);
  if (!known) return null;
  const notAdmin = needsRole(state, 'admin');
  const all = [...new Set([...KNOWN, ...known.offered])];
  const others = hosts.filter((host) => !host.self);
  const buttons = all
    .filter((transport) => transport !== known.preferred)
    .map((transport) => (
      <Button key={transport} reason={notAdmin ?? whyNot(known, transport)} onClick={() => select(transport)}>
        Prefer {transportName(transport)}
      </Button>
    ));
  const hint = `This host prefers ${transportName(known.preferred)} and uses it if the other host supports it.`;
  return (
    <Card title="Transport" hint={hint} actions={buttons}>
      {others.length > 0 && (
        <Table label="Transport" columns={['Host', 'Connected over']}>
          {others.map((host) => (
            <tr key={host.id}>
              <th scope="row">{host.name}</th>
              <td data-label="Connected over">{describeTransports(known, host.id)}</td>
            </tr>
          ))}
        </Table>
      )}
      {selected && <PreferDialog transport={selected} after={setKnown} onClose={() => select(null)} />}
    </Card>
  );
}

function whyNot(known: Transports, transport: string) {
  if (known.offered.includes(transport)) return null;
  return (
    `${transportName(transport)} is not enabled on this host. ` +
    `Set transports: [tls, ${transport}] in etc/bowline.yaml and restart the agent.`
  );
}

interface Props {
  transport: string;
  after: (now: Transports) => void;
  onClose: () => void;
}

function PreferDialog({ transport, after, onClose }: Props) {
  const name = transportName(transport);
  const action = async () => {
    const now = await call<Transports>('PUT', '/link/transport', { preferred: transport });
    after(now);
  };
  return (
    <Confirm title={`Prefer ${name}?`} action={action} onClose={onClose}>
      <p>
        This host will connect over <strong>{name}</strong> to every host that supports it. Its existing
        connections switch within seconds. The preference persists across restarts.
      </p>
      <p class="hint">All hosts stay linked, and content transfers continue.</p>
    </Confirm>
  );
}
