import type { Extension, Help, Page } from '../extension';
import { Access } from './access/Access';
import { GroupAdminPrompt } from './access/Users';
import { Activity } from './activity/Activity';
import { AUDIT_TITLES } from './activity/titles';
import { Backups } from './Backups';
import { Cluster } from './cluster/Cluster';
import { Settings } from './cluster/Parameters';
import { Configuration } from './config/Configuration';
import { Content } from './content/Content';
import { coreOffers } from './content/offers';
import { BundlesCard, Diagnostics } from './diagnostics/Diagnostics';
import { Reachability } from './diagnostics/Reachability';
import { Transport } from './diagnostics/Transport';
import { Hosts } from './hosts/Hosts';
import { Overview } from './Overview';
import { ThisHost } from './ThisHost';
import { Topology } from './Topology';
import { Updates } from './updates/Updates';

const HELP = {
  overview: {
    doc: 'quick-start',
    about: 'Shows whether the site is all right. A checklist leads a new site to its first application.',
    commands: { 'site:status': 'Summarise the site', 'op:list': 'List the operations' },
  },
  hosts: {
    doc: 'linking',
    about:
      'To link two hosts, generate a token on one and paste it on the other, which becomes a follower. ' +
      'A token is valid for two minutes and is single-use. Linked hosts share content, settings and updates.',
    commands: {
      'link:token': 'Become the leader and show a token',
      'link:join TOKEN': 'Link this host to the leader that generated the token',
      'host:list': 'List the linked hosts',
      'link:unlink HOST': 'Unlink a host',
    },
  },
  content: {
    doc: 'content',
    about:
      'Files uploaded on a leader are synced to every linked host. Unreachable hosts catch up when ' +
      'they reconnect. Each host verifies the digest of every file it receives.',
    commands: {
      'content:add FILE': 'Add a file from this host’s disk',
      'content:add DIRECTORY': 'Add all files in a directory',
      'content:get NAME -o FILE': 'Save a content item to this host’s disk',
      'content:list': 'List the content items',
      'content:status': 'Show the sync status of each host',
      'content:status --uploads': 'List unfinished uploads',
    },
  },
  cluster: {
    doc: 'workloads',
    about:
      'A cluster runs Kubernetes on linked hosts. Every control-plane node acts as a leader of the ' +
      'site; workers only run applications. A node is a host that is in the cluster.',
    commands: {
      'cluster:create NAME --dry-run': 'Preview a cluster and check its requirements',
      'cluster:create NAME': 'Create a cluster',
      'cluster:status': 'Show the cluster and its nodes',
      'cluster:upgrade BUNDLE': 'Upgrade the cluster',
      'cluster:logs HOST --follow': 'Follow a node’s logs',
    },
  },
  backups: {
    doc: 'data-safety',
    about:
      'A site backup is one encrypted file with everything that is needed to rebuild the site, including the data of ' +
      'applications. Snapshots of volumes stay on the site’s own hosts, so they are no substitute.',
  },
  updates: {
    doc: 'updates',
    about:
      'A rollout installs a signed release on a canary host first and on the leaders last. If the release ' +
      'fails on a host, that host rolls back automatically. The rollout stops if the failure limit is exceeded.',
    commands: {
      'update:list': 'List the available releases',
      'update:apply RELEASE': 'Roll out a release',
      'update:status': 'Show the progress of each host',
      'update:rollback': 'Roll back all hosts',
    },
  },
  config: {
    doc: 'settings',
    about:
      'A setting applies either to the whole site or only to this host. Every change is recorded in ' +
      'the journal, where you can revert it.',
    commands: {
      'setting:get': 'Show all settings',
      'setting:set SETTING KEY=VALUE': 'Change a setting',
      'setting:get --history': 'Show the journal of changes',
    },
  },
  access: {
    doc: 'users',
    about: 'Controls access to this host: users, their sessions, and API tokens for scripts.',
    commands: {
      'user:list': 'List the users',
      'user:add NAME --role ROLE': 'Add a user',
      'user:configure NAME --reset-password': 'Reset a password, even if nobody can sign in',
      'api-token:create NAME': 'Create an API token',
      'site:certificate FILES': 'Install your site’s certificate',
    },
  },
  activity: {
    doc: 'audit',
    about: 'Lists each action, the user who requested it, and its outcome.',
    commands: {
      'diag:audit --all': 'Show the audit log of all hosts',
      'diag:audit --verify': 'Verify the integrity of the audit log',
      'op:list': 'List the operations',
    },
  },
  host: {
    doc: 'manage-host',
    about: 'Shows this host’s CPU, memory and disk usage, and the actions that affect only this host.',
    commands: { 'host:list -o wide': 'Show the CPU, memory and disk usage of every host' },
  },
  diagnostics: {
    doc: 'troubleshooting',
    about: 'Shows whether the hosts can reach each other, and which transport they use.',
    commands: {
      'diag:ping HOST': 'Test each address of a host',
      'diag:modules': 'List the OSGi bundles on this host',
    },
  },
} satisfies Record<string, Help>;

const SITE: Page[] = [
  { order: 20, path: '/hosts', title: 'Linked Edge Hosts', icon: 'hosts', component: Hosts, help: HELP.hosts },
  { order: 30, path: '/content', title: 'Content', icon: 'content', component: Content, help: HELP.content },
  { order: 40, path: '/cluster', title: 'Cluster', icon: 'cluster', component: Cluster, help: HELP.cluster },
];

const DATA: Page[] = [
  { order: 47, path: '/backups', title: 'Backups', icon: 'shield', component: Backups, help: HELP.backups },
];

const ADMINISTRATION: Page[] = [
  { order: 50, path: '/updates', title: 'Updates', icon: 'updates', component: Updates, help: HELP.updates },
  { order: 60, path: '/config', title: 'Configuration', icon: 'sliders', component: Configuration, help: HELP.config },
  { order: 70, path: '/access', title: 'Access', icon: 'key', component: Access, help: HELP.access },
  { order: 80, path: '/activity', title: 'Activity', icon: 'activity', component: Activity, help: HELP.activity },
  { order: 85, path: '/host', title: 'This host', icon: 'power', component: ThisHost, help: HELP.host },
  { order: 90, path: '/diagnostics', title: 'Diagnostics', icon: 'pulse', component: Diagnostics, help: HELP.diagnostics },
];

const inGroup = (group: string, pages: Page[]): Page[] => pages.map((page) => ({ ...page, group }));

/** The pages of the core features. They remain available while the modules behind them are replaced. */
export const CORE: Extension = {
  pages: [
    { order: 10, path: '/', title: 'Overview', group: '', icon: 'overview', component: Overview, help: HELP.overview },
    ...inGroup('Site', SITE),
    ...inGroup('Apps and data', DATA),
    ...inGroup('Administration', ADMINISTRATION),
  ],
  cards: [
    { order: 40, page: '/', component: Topology },
    { order: 50, page: '/', component: GroupAdminPrompt },
    { order: 50, page: '/cluster', component: Settings },
    { order: 10, page: '/diagnostics', component: Reachability },
    { order: 50, page: '/diagnostics', component: Transport },
    { order: 70, page: '/diagnostics', component: BundlesCard },
  ],
  offers: coreOffers,
  auditTitles: AUDIT_TITLES,
};
