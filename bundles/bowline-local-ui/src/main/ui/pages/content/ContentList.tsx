import { useState } from 'preact/hooks';
import type { ContentItem } from '../../api';
import { bytes, dateTime, many, sentence, shortDigest } from '../../format';
import { remove, url } from '../../http';
import { refresh } from '../../live';
import { Bar, Chip, Why } from '../../parts/Chip';
import { Confirm } from '../../parts/Dialog';
import { Icon } from '../../parts/Icon';
import { Menu, type Entry } from '../../parts/Menu';
import { Table } from '../../parts/Table';
import { needsRole, self, useStore, type State } from '../../store';
import { cannotUpload } from './actions';
import { ImageNames } from './Images';

/** What is to be removed: a bundle, or the folder of that name. */
type Asked = ContentItem | string;

export function ContentList({ content }: { content: ContentItem[] }) {
  const [asked, ask] = useState<Asked | null>(null);
  const close = () => ask(null);
  return (
    <>
      <Table label="Content bundles" columns={['Name', 'Kind', 'Size', 'Hosts', 'Added']} actions>
        {content.map((item) => (
          <Row key={`${item.digest} ${item.name}`} item={item} ask={ask} />
        ))}
      </Table>
      {typeof asked === 'string' ? (
        <RemoveFolder folder={asked} onClose={close} />
      ) : (
        asked && <RemoveContent item={asked} onClose={close} />
      )}
    </>
  );
}

function Row({ item, ask }: { item: ContentItem; ask: (asked: Asked) => void }) {
  const state = useStore();
  const on = state.hosts.find((host) => host.id === item.addedOn)?.name;
  const closed = cannotUpload(state);
  const missing = needsRole(state, 'operator') ?? notHere(state, item);
  const removal = (text: string, asked: Asked): Entry => ({
    text,
    icon: 'trash',
    danger: true,
    action: () => ask(asked),
    reason: closed,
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
      <td data-label="Kind">{item.kind}</td>
      <td class="number" data-label="Size">{bytes(item.size)}</td>
      <td>
        <Spread item={item} />
      </td>
      <td data-label="Added">
        {dateTime(item.addedAt)}{' '}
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

/** The innermost and the outermost folder of a name, each with its slash. */
function foldersOf(name: string): string[] {
  const ends = new Set([name.lastIndexOf('/'), name.indexOf('/')]);
  return [...ends].filter((end) => end > 0).map((end) => name.slice(0, end + 1));
}

/** Why this host cannot hand it out; null if it holds all of it. */
function notHere(state: State, item: ContentItem): string | null {
  const row = state.holdings.of(item.digest, self(state)?.id ?? '');
  if (!row || row.state === 'synced') return null;
  const here = `This host has ${row.percent} % of it.`;
  return [here, sentence(row.reason), row.fix].filter(Boolean).join(' ');
}

/** On how many hosts it is, and what holds the others up. */
function Spread({ item }: { item: ContentItem }) {
  const { hosts, holdings } = useStore();
  const held = hosts.map((host) => ({ name: host.name, ...holdings.of(item.digest, host.id) }));
  const there = held.filter(({ state }) => state === 'synced').length;
  const text = `${there} of ${many(hosts.length, 'host')}`;
  if (there >= hosts.length) return <Chip tone="good" icon="check" text={text} />;
  const stuck = held.find(({ state, reason }) => state === 'not-synced' && reason);
  const percent = Math.floor(held.reduce((sum, one) => sum + (one.percent ?? 0), 0) / hosts.length);
  return (
    <span class="cell">
      <Chip tone={stuck ? 'warn' : 'busy'} icon={stuck ? 'warn' : 'sync'} text={text} />
      <Bar percent={percent} label={`${item.name} on all hosts`} />
      {stuck && <Why cell={{ reason: `${stuck.name}: ${stuck.reason}`, fix: stuck.fix ?? '' }} />}
    </span>
  );
}

function RemoveFolder({ folder, onClose }: { folder: string; onClose: () => void }) {
  const { hosts, content } = useStore();
  const files = content.filter(({ name }) => name.startsWith(folder));
  const size = files.reduce((sum, file) => sum + file.size, 0);
  const action = async () => {
    await remove(`/content?folder=${encodeURIComponent(folder)}`);
    await refresh(['content', 'sync']);
  };
  return (
    <Confirm title={`Remove folder ${folder}?`} danger action={action} onClose={onClose}>
      <p>
        <strong>{folder}</strong> with {many(files.length, 'file')} is removed from{' '}
        {everywhere(hosts.length)}, and up to {bytes(size)} come free on each. A host that is away
        removes it when it returns.
      </p>
      <p class="hint">This cannot be undone; to have it again, upload it again.</p>
    </Confirm>
  );
}

const everywhere = (hosts: number) =>
  hosts === 1 ? 'this host' : `all ${hosts} hosts of the group`;

function RemoveContent({ item, onClose }: { item: ContentItem; onClose: () => void }) {
  const { hosts, content } = useStore();
  const others = content.filter((one) => one.digest === item.digest && one.name !== item.name);
  const action = async () => {
    await remove(`/content/${item.digest}?name=${encodeURIComponent(item.name)}`);
    await refresh(['content', 'sync']);
  };
  return (
    <Confirm title={`Remove ${item.name}?`} danger action={action} onClose={onClose}>
      <p>
        <strong>{item.name}</strong>
        {item.revision > 1 && ` (revision ${item.revision})`} is removed from{' '}
        {everywhere(hosts.length)}
        {others.length === 0
          ? `, and up to ${bytes(item.size)} come free on each. `
          : `. The same bytes stay as ${others.map(({ name }) => name).join(', ')}. `}
        A host that is away removes it when it returns.
      </p>
      <p class="hint">This cannot be undone; to have it again, upload it again.</p>
    </Confirm>
  );
}
