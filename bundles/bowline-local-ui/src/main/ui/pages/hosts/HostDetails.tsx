import type { HostRow } from '../../api';
import { dateTime, fingerprint } from '../../format';
import { ContentCell, HealthCell, StatusChip } from '../../parts/Chip';
import { Dialog } from '../../parts/Dialog';
import { useStore } from '../../store';
import { overWhat, useTransports } from '../../transports';
import { HoldingCell } from '../content/HoldingCell';
import { LastContact, Role } from './Row';

export function HostDetails({ host, onClose }: { host: HostRow; onClose: () => void }) {
  const { holdings, content } = useStore();
  const [transports] = useTransports();
  return (
    <Dialog title={host.name} onClose={onClose} wide>
      <dl class="facts">
        <dt>IP addresses</dt>
        <dd>{host.addresses.join(', ')}</dd>
        {host.moved && (
          <>
            <dt>Moved</dt>
            <dd>
              {host.moved.from.join(', ')} → {host.moved.to.join(', ')} on {dateTime(host.moved.at)}
              . Its key is the same, so it is trusted as before.
            </dd>
          </>
        )}
        <dt>Key fingerprint</dt>
        <dd>
          <code>{fingerprint(host.id)}</code>
        </dd>
        <dt>Role</dt>
        <dd>
          <Role host={host} />
        </dd>
        <dt>Status</dt>
        <dd>
          <StatusChip status={host.status} />
        </dd>
        <dt>Content</dt>
        <dd>
          <ContentCell cell={host.content} />
        </dd>
        <dt>Health</dt>
        <dd>
          <HealthCell cell={host.health} lastContact={host.lastContact} />
        </dd>
        {!host.self && (
          <>
            <dt>Connected over</dt>
            <dd>{overWhat(transports, host.id)}</dd>
          </>
        )}
        <dt>Agent version</dt>
        <dd>{host.version}</dd>
        <dt>Last contact</dt>
        <dd>
          <LastContact host={host} />
        </dd>
        <dt>Clock</dt>
        <dd>{host.clock ? `${host.clock.text} of the leader’s` : 'as the leader’s'}</dd>
        {holdings.missingOn(host.id).map((row) => (
          <>
            <dt>{content.find((item) => item.digest === row.digest)?.name ?? 'Content'}</dt>
            <dd>
              <HoldingCell holding={row} />
            </dd>
          </>
        ))}
      </dl>
    </Dialog>
  );
}
