import type { ComponentType } from 'preact';
import { useErrorBoundary } from 'preact/hooks';
import type { ContentItem } from './api';
import { ROLES, type Addition, type Contribution, type Extension, type Offer, type Page } from './extension';
import { ProblemNotice } from './parts/Notice';
import { needsRole, read, useStore, write, type State } from './store';

const DEFAULT_ORDER = 100;

/** Matches the paths for which `UiServlet` serves the HTML page, excluding documentation paths. */
const PATH = /^\/(?!(api|v2|assets|docs)(\/|$))([a-z0-9-]+(\/[a-z0-9-]+)*)?$/;

/**
 * Registers a module's contributions. If any are invalid, throws an error and registers nothing.
 *
 * @param key identifies this version of the module
 * @param module the module name, for error messages
 */
export function register(key: string, module: string, extension: Extension | undefined) {
  if (typeof extension !== 'object' || !extension) throw new Error('The default export must be an object.');
  const { pages = [], cards = [], buttons = [], nodeDetails = [], offers, auditTitles } = extension;
  const paths = pagesOf(read()).map((page) => page.path);
  pages.forEach(({ path, title, group = '' }) => {
    if (!PATH.test(path)) throw new Error(`${path} is not a valid path for a page.`);
    if (paths.includes(path)) throw new Error(`The page ${path} already exists.`);
    if (typeof title !== 'string') throw new Error(`The page ${path} has no title.`);
    if (typeof group !== 'string') throw new Error(`The group of the page ${path} must be a string.`);
    paths.push(path);
  });
  const guard = <T extends Contribution>(one: T) => guarded(module, one);
  const checked = {
    pages: pages.map(guard),
    cards: cards.map(guard),
    buttons: buttons.map(guard),
    nodeDetails: nodeDetails.map(({ driver, component }) => ({ driver, component: contained(module, component) })),
    offers,
    auditTitles,
  };
  write({ extensions: { ...read().extensions, [key]: checked } });
}

export function unregister(key: string) {
  const extensions = { ...read().extensions };
  delete extensions[key];
  write({ extensions });
}

function guarded<T extends Contribution>(module: string, one: T): T {
  const { component, role } = one as Contribution;
  if (role && !ROLES.includes(role)) throw new Error(`The role ${role} does not exist.`);
  return { ...one, component: contained(module, component) };
}

/** Replaces a component that throws with an error message, so that the rest of the page continues to work. */
function contained<P extends object>(module: string, Component: ComponentType<P>): ComponentType<P> {
  if (typeof Component !== 'function') throw new Error('Each page, card and button needs a component.');
  return function Guard(props: P) {
    const [error] = useErrorBoundary((thrown) => console.error(`The UI of ${module} failed`, thrown));
    return error ? <ModuleError module={module} error={error} /> : <Component {...props} />;
  };
}

export function ModuleError({ module, error }: { module: string; error: unknown }) {
  const fix = 'Reload the page. If the error persists, update or remove that module.';
  return <ProblemNotice problem={{ title: `The UI of ${module} failed`, detail: String(error), fix }} />;
}

function collect<T extends Contribution>(state: State, select: (extension: Extension) => T[] | undefined): T[] {
  return Object.keys(state.extensions)
    .sort() // so that the order does not depend on which script arrived first
    .flatMap((key) => select(state.extensions[key]) ?? [])
    .sort((a, b) => (a.order ?? DEFAULT_ORDER) - (b.order ?? DEFAULT_ORDER));
}

/** Returns the reason the contribution is hidden from the user, or null if it is visible. */
export const hidden = (state: State, { role }: Contribution) => (role ? needsRole(state, role) : null);

/** Returns all pages in menu order, including those that are {@link hidden}. */
export const pagesOf = (state: State): Page[] => collect(state, (extension) => extension.pages);

/** Returns the component with which a driver describes a node, if it has one. */
export const nodeDetailsOf = (state: State, driver: string | undefined) =>
  Object.values(state.extensions)
    .flatMap((extension) => extension.nodeDetails ?? [])
    .find((one) => one.driver === driver)?.component;

type Kind = 'cards' | 'buttons';

export const additionsTo = (state: State, page: string, kind: Kind): Addition[] =>
  collect(state, (extension) => extension[kind]).filter((one) => one.page === page && !hidden(state, one));

export function Additions({ page, kind }: { page: string; kind: Kind }) {
  return (
    <>
      {additionsTo(useStore(), page, kind).map(({ component: Component }) => (
        <Component key={Component} />
      ))}
    </>
  );
}

/** Returns what the modules can do with a content item. A module that fails offers nothing. */
export function offersFor(state: State, item: ContentItem): Offer[] {
  return Object.keys(state.extensions).flatMap((key) => {
    try {
      return state.extensions[key].offers?.(item, state.cluster) ?? [];
    } catch (error) {
      console.error(`${key} failed to recognise ${item.name}`, error);
      return [];
    }
  });
}

/** Returns the title of an audited action, or its code if no module provides a title. */
export const auditTitle = (action: string) =>
  Object.values(read().extensions)
    .map((extension) => extension.auditTitles?.[action])
    .find((title) => typeof title === 'string') ?? action;
