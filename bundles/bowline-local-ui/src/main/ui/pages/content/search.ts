import { createContext } from 'preact';
import { useContext, useMemo } from 'preact/hooks';
import type { ContentPage, Sync } from '../../api';
import { holdings } from '../../holdings';
import { useGet } from '../../hooks';
import { useStore } from '../../store';

const POLL_MS = 2000;

/** The sync status of the items on the current page. */
export const PageHoldings = createContext(holdings({ items: [] }));
export const useHoldings = () => useContext(PageHoldings);

/** Polls a page of the catalog and its sync status. Only the unfiltered first page is sent as events. */
export function useContentPage(query: string) {
  const [page, failed] = useGet<ContentPage>(`/content?${query}`, POLL_MS);
  const [sync, syncFailed] = useGet<Sync>(`/sync?brief=true&${query}`, POLL_MS);
  const known = useStore().connected && !syncFailed ? sync : null; // never show a stale status
  return {
    page: sync || syncFailed ? page : null,
    holdings: useMemo(() => holdings(known ?? { items: [] }), [known]),
    problem: failed ?? syncFailed,
  };
}
