import { useState } from 'preact/hooks';
import { call } from '../../http';
import { Button } from '../../parts/Button';
import { Confirm } from '../../parts/Dialog';
import { TableHead } from '../../parts/TableHead';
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
  return (
    <section class="card flush" aria-labelledby="transport-title">
      <div class="card-head">
        <div>
          <h2 id="transport-title">Transport</h2>
          <p class="hint">
            This host prefers {transportName(known.preferred)}: it dials over it where the other
            host offers it too.
          </p>
        </div>
        {all
          .filter((transport) => transport !== known.preferred)
          .map((transport) => (
            <Button
              key={transport}
              reason={notAdmin ?? whyNot(known, transport)}
              reasonAs="tip"
              onClick={() => ask(transport)}
            >
              Prefer {transportName(transport)}
            </Button>
          ))}
      </div>
      {others.length > 0 && (
        <div class="scroll" tabIndex={0} role="group" aria-labelledby="transport-title">
          <table aria-labelledby="transport-title">
            <TableHead columns={['Host', 'Connected over']} />
            <tbody>
              {others.map((host) => (
                <tr key={host.id}>
                  <th scope="row">{host.name}</th>
                  <td>{overWhat(known, host.id)}</td>
                </tr>
              ))}
            </tbody>
          </table>
        </div>
      )}
      {asked && <PreferDialog transport={asked} after={know} onClose={() => ask(null)} />}
    </section>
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
