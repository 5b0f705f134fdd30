import type { Holding, HostRow, Sync } from './api';

export const SYNCED: Holding = {
  state: 'synced',
  percent: 100,
  bytesLeft: 0,
  source: '',
  bytesPerSecond: 0,
  reason: '',
  fix: '',
};

/** The sync status of one page of content items on every host. */
export interface Holdings {
  /** Returns undefined if the host has not reported on the item yet. */
  of(digest: string, host: string): Holding | undefined;
}

/** The agent sends rows only for unsynced items. Otherwise every progress update would contain thousands of rows. */
export function holdings({ items, hosts = [], digests = [] }: Sync): Holdings {
  const key = (digest: string, host: string) => `${digest} ${host}`;
  const rows = new Map(items.map((row) => [key(row.digest, row.host), row]));
  const synced = [new Set(digests), new Set(hosts)] as const;
  return {
    of: (digest, host) =>
      rows.get(key(digest, host)) ??
      (synced[0].has(digest) && synced[1].has(host) ? SYNCED : undefined),
  };
}

/** Either a run of adjacent hosts on which an item is synced, or a single host on which it is not synced. */
export interface Run {
  /** The index of the first host. */
  at: number;
  hosts: HostRow[];
  holding: Holding | undefined;
}

/** Merges adjacent synced hosts, because drawing one cell per item and host is too slow with hundreds of each. */
export function runs(holdings: Holdings, digest: string, hosts: HostRow[]): Run[] {
  const found: Run[] = [];
  hosts.forEach((host, at) => {
    const holding = holdings.of(digest, host.id);
    const last = found.at(-1);
    if (isSynced(holding) && last && isSynced(last.holding)) last.hosts.push(host);
    else found.push({ at, hosts: [host], holding });
  });
  return found;
}

export const isSynced = (holding: Holding | undefined) => holding?.state === 'synced';
