import { useState } from 'preact/hooks';
import { call } from '../../http';
import { Button } from '../../parts/Button';
import { Card } from '../../parts/Card';
import { Confirm } from '../../parts/Dialog';
import { Table } from '../../parts/Table';
import { needsRole, useStore } from '../../store';
import { overWhat, transportName, useTransports, type Transports } from '../../transports';

const KNOWN = ['tls', 'ssh'];

/** Over what this host talks with each other one, and which transport it prefers. */
export function Transport() {
  const state = useStore();
  const { hosts } = state;
  const [known, know] = useTransports();
  const [asked, ask] = useState<string | null>(null);
  if (!known) return null;
  const notAdmin = needsRole(state, 'admin');
  const all = [...new Set([...KNOWN, ...known.offered])];
  const others = hosts.filter((host) => !host.self);
  const buttons = all
    .filter((transport) => transport !== known.preferred)
    .map((transport) => (
      <Button key={transport} reason={notAdmin ?? whyNot(known, transport)} onClick={() => ask(transport)}>
        Prefer {transportName(transport)}
      </Button>
    ));
  const hint = `This host prefers ${transportName(known.preferred)}, and uses it if the other host offers it too.`;
  return (
    <Card title="Transport" hint={hint} actions={buttons}>
      {others.length > 0 && (
        <Table label="Transport" columns={['Host', 'Connected over']}>
          {others.map((host) => (
            <tr key={host.id}>
              <th scope="row">{host.name}</th>
              <td data-label="Connected over">{overWhat(known, host.id)}</td>
            </tr>
          ))}
        </Table>
      )}
      {asked && <PreferDialog transport={asked} after={know} onClose={() => ask(null)} />}
    </Card>
  );
}

function whyNot(known: Transports, transport: string) {
  if (known.offered.includes(transport)) return null;
  return (
    `This host does not offer ${transportName(transport)}. ` +
    `Set transports: [tls, ${transport}] in etc/bowline.yaml on it and restart the agent.`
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
        This host dials other hosts over <strong>{name}</strong> from now on, also after a restart,
        where they answer over it. What it dialled before moves over within seconds, if the other
        host answers there.
      </p>
      <p class="hint">Nobody is unlinked, and content that is on its way goes on.</p>
    </Confirm>
  );
}
