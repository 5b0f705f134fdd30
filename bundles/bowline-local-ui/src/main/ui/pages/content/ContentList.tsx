import { useState } from 'preact/hooks';
import type { ContentItem, ContentPage, Holding } from '../../api';
import { bytes, dateTime, many, sentence, shortDigest } from '../../format';
import { useGet } from '../../hooks';
import { remove, url } from '../../http';
import { refresh } from '../../live';
import { Bar, Chip, Why } from '../../parts/Chip';
import { Confirm } from '../../parts/Dialog';
import { Icon } from '../../parts/Icon';
import { Menu, type Entry } from '../../parts/Menu';
import { Table } from '../../parts/Table';
import { needsRole, self, useStore } from '../../store';
import { cannotUpload } from './actions';
import { ImageNames } from './Images';
import { useHoldings } from './search';

/** What to remove: a content item or a folder name. */
type Selected = ContentItem | string;

export function ContentList({ content }: { content: ContentItem[] }) {
  const [selected, select] = useState<Selected | null>(null);
  const close = () => select(null);
  return (
    <>
      <Table label="Content items" columns={['Name', 'Kind', 'Size', 'Hosts', 'Added']} actions>
        {content.map((item) => (
          <Row key={`${item.digest} ${item.name}`} item={item} select={select} />
        ))}
      </Table>
      {typeof selected === 'string' ? (
        <RemoveFolder folder={selected} onClose={close} />
      ) : (
        selected && <RemoveContent item={selected} onClose={close} />
      )}
    </>
  );
}

function Row({ item, select }: { item: ContentItem; select: (selected: Selected) => void }) {
  const state = useStore();
  const on = state.hosts.find((host) => host.id === item.addedOn)?.name;
  const blocked = cannotUpload(state);
  const here = useHoldings().of(item.digest, self(state)?.id ?? '');
  const missing = needsRole(state, 'operator') ?? notHere(here);
  const removal = (text: string, selected: Selected): Entry => ({
    text,
    icon: 'trash',
    danger: true,
    action: () => select(selected),
    reason: blocked,
  });
  return (
    <tr>
      <th scope="row">
        {item.name} {item.revision > 1 && <span class="tag">revision {item.revision}</span>}
        <small class="digest" title={item.digest}>
          {shortDigest(item.digest)}
        </small>
        <ImageNames item={item} />
      </th>
      <td data-label="Kind">{kindOf(item)}</td>
      <td class="number" data-label="Size">{bytes(item.size)}</td>
      <td>
        <SyncProgress item={item} />
      </td>
      <td data-label="Added">
        <span class="number">{dateTime(item.addedAt)}</span>{' '}
        <small>
          by {item.addedBy}
          {on && ` on ${on}`}
        </small>
      </td>
      <td class="end">
        <Menu
          label={`Actions for ${item.name}`}
          entries={[
            {
              text: 'Download',
              icon: 'download',
              href: missing ? undefined : url(`/content/${item.digest}/data`),
              reason: missing,
            },
            removal('Remove', item),
            ...foldersOf(item.name).map((folder) => removal(`Remove folder ${folder}`, folder)),
          ]}
        >
          <Icon name="dots" />
        </Menu>
      </td>
    </tr>
  );
}

/** Returns the innermost and outermost folders in an item's name, each with a trailing slash. */
function foldersOf(name: string): string[] {
  const ends = new Set([name.lastIndexOf('/'), name.indexOf('/')]);
  return [...ends].filter((end) => end > 0).map((end) => name.slice(0, end + 1));
}

/** Returns the reason the item cannot be downloaded from this host, or null if it is fully synced here. */
function notHere(row: Holding | undefined): string | null {
  if (!row || row.state === 'synced') return null;
  const here = `Only ${row.percent} % is synced to this host.`;
  return [here, sentence(row.reason), row.fix].filter(Boolean).join(' ');
}

/** Shows how many hosts have the item, and why it has not reached the others yet. */
function SyncProgress({ item }: { item: ContentItem }) {
  const { hosts } = useStore();
  const holdings = useHoldings();
  const statuses = hosts.map((host) => ({ name: host.name, ...holdings.of(item.digest, host.id) }));
  const synced = statuses.filter(({ state }) => state === 'synced').length;
  const text = `${synced} of ${many(hosts.length, 'host')}`;
  if (synced >= hosts.length) return <Chip tone="good" icon="check" text={text} />;
  const stuck = statuses.find(({ state, reason }) => state === 'not-synced' && reason);
  const percent = Math.floor(statuses.reduce((sum, one) => sum + (one.percent ?? 0), 0) / hosts.length);
  return (
    <span class="cell">
      <Chip tone={stuck ? 'warn' : 'busy'} icon={stuck ? 'warn' : 'sync'} text={text} />
      <Bar percent={percent} label={`${item.name} on all hosts`} />
      {stuck && <Why cell={{ reason: `${stuck.name}: ${stuck.reason}`, fix: stuck.fix ?? '' }} />}
    </span>
  );
}

function RemoveFolder({ folder, onClose }: { folder: string; onClose: () => void }) {
  const { hosts } = useStore();
  const [files] = useGet<ContentPage>(`/content?limit=0&folder=${encodeURIComponent(folder)}`);
  const action = async () => {
    await remove(`/content?folder=${encodeURIComponent(folder)}`);
    await refresh(['content', 'sync']);
  };
  return (
    <Confirm title={`Remove folder ${folder}?`} danger action={action} onClose={onClose}>
      <p>
        <strong>{folder}</strong> {files && `(${many(files.total, 'file')})`} will be removed from{' '}
        {everywhere(hosts.length)}{files && `, freeing up to ${bytes(files.bytes)} per host`}. Unreachable hosts will
        remove it when they reconnect.
      </p>
      <p class="hint">This cannot be undone.</p>
    </Confirm>
  );
}

const everywhere = (hosts: number) =>
  hosts === 1 ? 'this host' : `all ${hosts} hosts of the site`;

function RemoveContent({ item, onClose }: { item: ContentItem; onClose: () => void }) {
  const { hosts } = useStore();
  const [same] = useGet<ContentPage>(`/content?search=${item.digest}`);
  const others = same?.items.filter((one) => one.name !== item.name) ?? [];
  const action = async () => {
    await remove(`/content/${item.digest}?name=${encodeURIComponent(item.name)}`);
    await refresh(['content', 'sync']);
  };
  return (
    <Confirm title={`Remove ${item.name}?`} danger action={action} onClose={onClose}>
      <p>
        <strong>{item.name}</strong>
        {item.revision > 1 && ` (revision ${item.revision})`} will be removed from{' '}
        {everywhere(hosts.length)}
        {others.length === 0
          ? `, freeing up to ${bytes(item.size)} per host. `
          : `. The same data remains available as ${others.map(({ name }) => name).join(', ')}. `}
        Unreachable hosts will remove it when they reconnect.
      </p>
      <p class="hint">This cannot be undone.</p>
    </Confirm>
  );
}

/** An application's package is stored as an image archive that also has a chart. */
function kindOf({ kind, images }: ContentItem) {
  const hasChart = images.some(({ names }) => names.some((name) => name.startsWith('bowline.local/charts/')));
  return kind === 'image' && hasChart ? 'application' : kind;
}
