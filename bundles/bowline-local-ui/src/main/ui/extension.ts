/** A module's additions to the Local UI: the default export of its `index.js`. See docs/ui-extensions.md. */
import type { ComponentType } from 'preact';
import type { ClusterView } from 'rest';
import type { ContentItem } from './api';
import type { IconName } from './parts/Icon';

export const ROLES = ['viewer', 'operator', 'deployer', 'admin'] as const;
export type UserRole = (typeof ROLES)[number];

export interface Extension {
  pages?: Page[];
  /** Shown below the content of a page. */
  cards?: Addition[];
  /** Shown beside the title of a page. */
  buttons?: Addition[];
  /** Shown in each row of the Cluster page's table of nodes. */
  nodeDetails?: NodeDetails[];
  /** Recognises an uploaded file, and returns what the user can do with it next. */
  offers?: (item: ContentItem, clusters: ClusterView | null) => Offer[];
  /** The titles that the Activity page shows for audited actions, keyed by action code. */
  auditTitles?: Record<string, string>;
}

export interface Contribution {
  component: ComponentType;
  /** The lowest role that can see this contribution. REST routes check roles separately. */
  role?: UserRole;
  /** The sort order, lowest first. Defaults to 100. */
  order?: number;
  help?: Help;
}

/** A page with an entry in the main menu. */
export interface Page extends Contribution {
  path: string;
  title: string;
  icon?: IconName;
  /** The heading above the entry. Defaults to "More", and is omitted if it is empty. Groups are sorted by first page. */
  group?: string;
}

/** A cluster driver's view of one node. It replaces the facts that the node publishes. */
export interface NodeDetails {
  /** The name of the driver whose clusters this applies to. */
  driver: string;
  /** Receives the id of the node's host. */
  component: ComponentType<{ host: string }>;
}

/** A card or a button on any module's page. */
export interface Addition extends Contribution {
  /** The path of the target page. */
  page: string;
}

/** The next action for an uploaded file. */
export interface Offer {
  /** What the file contains, such as "shop 1.0.0". */
  what: string;
  /** The label of the button. */
  action: string;
  /** The path that the button opens, with any query. */
  page: string;
  /** What must happen before the action is possible. It is shown instead of the button. */
  blocked?: string;
}

/** A contribution to a page's Help dialog. */
export interface Help {
  about?: string;
  /** The name of a documentation page, without `.md`. */
  doc?: string;
  /** The equivalent shell commands, each with a description. */
  commands?: Record<string, string>;
}
