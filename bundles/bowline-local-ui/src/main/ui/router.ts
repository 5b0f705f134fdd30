import { useStore, write } from './store';

addEventListener('popstate', () => write({ path: location.pathname }));

export function go(path: string) {
  if (path !== location.pathname) history.pushState(null, '', path);
  write({ path: location.pathname });
  window.scrollTo(0, 0);
}

export const usePath = () => useStore().path;

/** Handles a plain click by navigating without a reload. Clicks with a modifier key behave as usual. */
export function follow(event: MouseEvent, path: string) {
  if (event.button !== 0 || event.metaKey || event.ctrlKey || event.shiftKey) return;
  event.preventDefault();
  go(path);
}
