import type { HostRow } from '../../api';
import { dateTime, fingerprint, many } from '../../format';
import { ContentCell, HealthCell, StatusChip } from '../../parts/Chip';
import { Dialog } from '../../parts/Dialog';
import { Fact } from '../../parts/Fact';
import { describeTransports, useTransports } from '../../transports';
import { HoldingCell } from '../content/HoldingCell';
import { useContentPage } from '../content/search';
import { ResourceFacts } from './Resources';
import { LastContact, Role } from './Row';

export function HostDetails({ host, onClose }: { host: HostRow; onClose: () => void }) {
  const { page, holdings } = useContentPage(`missingOn=${host.id}&limit=20`);
  const [transports] = useTransports();
  return (
    <Dialog title={host.name} onClose={onClose} wide>
      <dl class="facts">
        <Fact name="IP addresses">{host.addresses.join(', ')}</Fact>
        {host.moved && (
          <Fact name="Address changed">
            {host.moved.from.join(', ')} → {host.moved.to.join(', ')} on {dateTime(host.moved.at)}
            . The host’s key is unchanged, so it is still trusted.
          </Fact>
        )}
        <Fact name="Key fingerprint">
          <code>{fingerprint(host.id)}</code>
        </Fact>
        <Fact name="Role">
          <Role host={host} />
        </Fact>
        <Fact name="Status">
          <StatusChip host={host} />
        </Fact>
        <Fact name="Content">
          <ContentCell host={host} />
        </Fact>
        <Fact name="Health">
          <HealthCell cell={host.health} lastContact={host.lastContact} />
        </Fact>
        <ResourceFacts host={host} />
        {!host.self && <Fact name="Connected over">{describeTransports(transports, host.id)}</Fact>}
        <Fact name="Agent version">{host.version}</Fact>
        <Fact name="Last contact">
          <LastContact host={host} />
        </Fact>
        <Fact name="Clock">{host.clock?.text.replace(/ahead$/, 'ahead of') ?? 'in sync with'} the leader</Fact>
        {page?.items.map((item) => (
          <Fact name={item.name}>
            <HoldingCell holding={holdings.of(item.digest, host.id)} />
          </Fact>
        ))}
        {page && page.total > page.items.length && (
          <Fact name="Also not synced">{many(page.total - page.items.length, 'item')}</Fact>
        )}
      </dl>
    </Dialog>
  );
}
