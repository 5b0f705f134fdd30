import { useEffect, useState } from 'preact/hooks';
import type { Aside, AsideItem, AsideRow, Items } from '../../api';
import { bytes, dateTime, many } from '../../format';
import { get, url } from '../../http';
import { Button } from '../../parts/Button';
import { Icon } from '../../parts/Icon';
import { PlanConfirm } from '../../parts/PlanConfirm';
import { nameOf, read, useStore, write, type State } from '../../store';

const MEMBERS = 'members';
const CONTENT = 'content';

/** Lists the changes that were accepted only by this host before a takeover. They are kept but never applied. */
export function AsideCard() {
  const { aside } = useStore();
  const [selected, select] = useState<AsideRow | null>(null);
  const items = useItems(aside);
  if (aside.length === 0) return null;
  return (
    <section class="card" aria-labelledby="aside-title">
      <h2 id="aside-title">Set-aside changes</h2>
      <p class="hint">
        These changes existed only on this host when another host took over, so they are not applied
        to the group. Save anything you need, then delete them.
      </p>
      {aside.map((row) => (
        <AsideEntry key={row.id} row={row} items={items[row.id]} onDelete={() => select(row)} />
      ))}
      {selected && <DeleteAside row={selected} onClose={() => select(null)} />}
    </section>
  );
}

/** Loads the details of the set-aside changes, which only admins may see. */
function useItems(aside: AsideRow[]): Record<string, AsideItem[] | undefined> {
  const [items, show] = useState<Record<string, AsideItem[] | undefined>>({});
  const { session } = useStore();
  useEffect(() => {
    if (session?.role !== 'admin' || aside.length === 0) return;
    const load = async () => {
      try {
        const response = await get<Items<Aside>>('/group/aside');
        show(Object.fromEntries(response.items.map((one) => [one.id, one.items])));
      } catch {
        // Keep showing the counts. The next event triggers another attempt.
      }
    };
    void load();
  }, [session?.role, aside]);
  return items;
}

interface AsideEntryProps {
  row: AsideRow;
  items: AsideItem[] | undefined;
  onDelete: () => void;
}

function AsideEntry({ row, items, onDelete }: AsideEntryProps) {
  const state = useStore();
  const admin = state.session?.role === 'admin';
  return (
    <div class="aside">
      <header>
        <h3>
          Generation {row.generation}, set aside {dateTime(row.time)}
        </h3>
        <Button icon="trash" reason={admin ? null : 'Only admins can delete set-aside changes.'} onClick={onDelete}>
          Delete
        </Button>
      </header>
      {items ? (
        <ul class="entries">
          {items.map((item) => (
            <li>
              <Icon name={ICONS[item.slice] ?? 'box'} />
              <span>
                <Description item={item} state={state} />
                <small>{origin(item, state)}</small>
              </span>
            </li>
          ))}
        </ul>
      ) : (
        <p class="hint">
          {many(row.count, 'change')}. {!admin && 'Only admins can view the details.'}
        </p>
      )}
    </div>
  );
}

const ICONS: Record<string, 'hosts' | 'content' | undefined> = {
  [MEMBERS]: 'hosts',
  [CONTENT]: 'content',
};

function DeleteAside({ row, onClose }: { row: AsideRow; onClose: () => void }) {
  return (
    <PlanConfirm
      title={`Delete the changes set aside on ${dateTime(row.time)}?`}
      method="DELETE"
      path={`/group/aside/${row.id}`}
      danger
      after={async () => write({ aside: read().aside.filter((one) => one.id !== row.id) })}
      onClose={onClose}
    >
      <p>
        {many(row.count, 'change')} from generation <strong>{row.generation}</strong> will be
        permanently deleted from this host. The group is not affected.
      </p>
      <p class="hint">This cannot be undone.</p>
    </PlanConfirm>
  );
}

function Description({ item, state }: { item: AsideItem; state: State }) {
  const value = (item.value ?? {}) as { name?: string; size?: number; digest?: string };
  if (item.slice === MEMBERS) {
    const host = value.name ?? nameOf(state, item.key);
    return (
      <>
        Host <strong>{host}</strong>{' '}
        {item.what === 'expelled' ? 'was removed' : 'was admitted or changed'}
      </>
    );
  }
  if (item.slice === CONTENT && value.name) {
    return (
      <>
        Content <a href={url(`/content/${value.digest ?? item.key}/data`)}>{value.name}</a>
        {value.size !== undefined && ` (${bytes(value.size)})`}
      </>
    );
  }
  return (
    <>
      {item.value === null ? 'Removed ' : 'Changed '}
      <code>
        {item.slice}/{item.key}
      </code>
    </>
  );
}

function origin(item: AsideItem, state: State): string {
  const who = item.actor ? `by ${item.actor.name}` : 'by an unknown user';
  const where = item.host ? ` on ${nameOf(state, item.host)}` : '';
  return `${who}${where}${item.time ? `, ${dateTime(item.time)}` : ''}`;
}
