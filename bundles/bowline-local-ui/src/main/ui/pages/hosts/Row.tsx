import type { HostRow } from '../../api';
import { ago, at, dateTime } from '../../format';
import { Chip, ContentCell, HealthCell, StatusChip, Why } from '../../parts/Chip';
import { Icon } from '../../parts/Icon';
import { Menu, type Entry } from '../../parts/Menu';
import { needsRole, self, useStore } from '../../store';

/** The actions in the menu beside a host's IP address. */
export type HostAction = 'details' | 'check' | 'unlink' | 'forget';

/** A row in the host table. If the host has a problem, the row shows the cause and the fix. */
export function Row({ host, onAction }: { host: HostRow; onAction: (action: HostAction) => void }) {
  return (
    <tr class={host.self ? 'mine' : undefined}>
      <td class="address">
        <span>
          <Address host={host} />
          <Menu label={`Actions for ${host.name}`} entries={useEntries(host, onAction)}>
            <Icon name="dots" />
          </Menu>
        </span>{' '}
        {host.moved && (
          <small title={dateTime(host.moved.at)}>changed {ago(host.moved.at)}, same key</small>
        )}
      </td>
      <th scope="row">
        {host.name} {host.self && <span class="tag">this host</span>}
      </th>
      <td>
        <Role host={host} />
      </td>
      <td>
        <StatusChip host={host} />
      </td>
      <td>
        <ContentCell host={host} />
      </td>
      <td>
        <HealthCell cell={host.health} lastContact={host.lastContact} />
      </td>
      <td class="version" data-label="Version">
        <Version host={host} />
      </td>
      <td data-label="Last contact">
        <span class="number">
          <LastContact host={host} />
        </span>{' '}
        {host.clock && <small>clock is {host.clock.text}</small>}
      </td>
    </tr>
  );
}

/** Shows the host's address. If it was changed outside Bowline, shows both the old and new addresses. */
export function Address({ host }: { host: HostRow }) {
  const { moved } = host;
  if (!moved) return <>{host.addresses[0]}</>;
  return (
    <span class="moved">
      <del>{moved.from[0]}</del>
      <span> → </span>
      <ins>{moved.to[0]}</ins>
    </span>
  );
}

/**
 * Shows when a host was last heard from. Heartbeats arrive every second but do not trigger events, so `lastContact` is
 * stale for a reachable host.
 */
export function LastContact({ host }: { host: HostRow }) {
  if (host.health.state !== 'unreachable') return <>now</>;
  if (!host.lastContact) return <>none since startup</>;
  return <time title={dateTime(host.lastContact)}>{ago(host.lastContact)}</time>;
}

function useEntries(host: HostRow, onAction: (action: HostAction) => void): Entry[] {
  const viewer = needsRole(useStore(), 'operator');
  return [
    { text: 'Open Local UI', icon: 'external', href: at(host.addresses[0], host.uiPort) },
    { text: 'Details', icon: 'info', action: () => onAction('details') },
    {
      text: 'Run check',
      icon: 'pulse',
      action: () => onAction('check'),
      reason: host.self ? 'You are already connected to this host.' : viewer,
    },
    {
      text: 'Unlink',
      icon: 'unlink',
      danger: true,
      action: () => onAction('unlink'),
      reason: viewer ?? host.cannotUnlink,
    },
    {
      text: 'Forget',
      icon: 'trash',
      danger: true,
      action: () => onAction('forget'),
      reason: viewer ?? host.cannotForget,
    },
  ];
}

export function Role({ host }: { host: HostRow }) {
  const { leader, link } = useStore();
  if (host.role === 'control-plane') return <Chip tone="accent" icon="flag" text="Control plane" />;
  if (host.role === 'worker') return <>Worker</>;
  if (host.leader) return <Chip tone="accent" icon="flag" text="Leader" />;
  return <>{leader?.leading || link?.follower ? 'Follower' : 'Standalone'}</>;
}

function Version({ host }: { host: HostRow }) {
  const mine = self(useStore())?.version ?? host.version;
  if (host.version === mine) return <span class="number">{host.version}</span>;
  return (
    <span class="cell">
      <Chip tone="warn" icon="warn" text={host.version} />
      <Why
        cell={{
          reason: `This host runs ${mine}.`,
          fix: 'Update both agents to the same release.',
        }}
      />
    </span>
  );
}
