import type { Extension, Help } from '../extension';
import { Access } from './access/Access';
import { Activity } from './activity/Activity';
import { AUDIT_TITLES } from './activity/titles';
import { Cluster } from './cluster/Cluster';
import { Configuration } from './config/Configuration';
import { Content } from './content/Content';
import { BundlesCard, Diagnostics } from './diagnostics/Diagnostics';
import { Reachability } from './diagnostics/Reachability';
import { Transport } from './diagnostics/Transport';
import { Hosts } from './hosts/Hosts';
import { Overview } from './Overview';
import { Updates } from './updates/Updates';

const HELP = {
  overview: {
    doc: 'operating',
    about: 'Shows how this host and its group are, and what to do next.',
    commands: { 'link:status': 'who leads', 'cluster:status': 'the cluster and its nodes' },
  },
  hosts: {
    doc: 'operating',
    about:
      'One host generates a token, which is valid for two minutes and works once; it is pasted on ' +
      'the host that is to follow. From then on they share content, settings and updates.',
    commands: {
      'link:token': 'leads, and shows the token',
      'link:join TOKEN': 'follows the host that shows it',
      'link:hosts': 'who is linked',
      'link:unlink HOST': 'takes a host out',
    },
  },
  content: {
    doc: 'operating',
    about:
      'A file that is dropped here on a leader reaches every linked host, also one that is away ' +
      'now. Each host checks the digest of what it got.',
    commands: {
      'content:add FILE': 'a file of the agent’s machine',
      'content:add FOLDER': 'all files in it, in one act',
      'content:get NAME -o FILE': 'a copy on the agent’s machine',
      'content:list': 'what there is',
      'content:sync': 'which host has what',
      'content:uploads': 'what has not ended yet',
    },
  },
  cluster: {
    doc: 'workloads',
    about:
      'Gives linked hosts a role. Every control-plane node leads the group as much as the others; ' +
      'workers only run what their role runs.',
    commands: {
      'cluster:plan NAME --provider roles-only': 'what would be created, and what is missing',
      'cluster:create NAME --provider roles-only': 'creates it',
      'cluster:status': 'the cluster and its nodes',
      'cluster:upgrade CONTENT': 'brings it to another version',
      'cluster:logs HOST --follow': 'what a node writes',
    },
  },
  updates: {
    doc: 'updates',
    about:
      'Rolls a signed release out, one host first and leaders last. A host on which it does not ' +
      'hold goes back by itself; more of them than you allow stop the rollout.',
    commands: {
      'update:list': 'the releases that are here',
      'update:apply RELEASE': 'rolls one out',
      'update:status': 'how far each host is',
      'update:rollback': 'brings all back',
    },
  },
  config: {
    doc: 'configuration',
    about:
      'Settings of the whole group or of this host alone. Each change stands in the journal and ' +
      'can be taken back there.',
    commands: {
      'site:config-get': 'all settings',
      'site:config-set SETTING KEY=VALUE': 'changes one',
      'site:history': 'who changed what',
    },
  },
  access: {
    doc: 'users',
    about: 'Shows who may use this host: users, their sessions, and API tokens for scripts.',
    commands: {
      'user:list': 'who can sign in',
      'user:add NAME --role ROLE': 'adds a user',
      'user:reset NAME': 'sets a new password, also when nobody can sign in',
      'user:token-add NAME': 'makes an API token',
      'site:certificate FILES': 'installs the site’s certificate',
    },
  },
  activity: {
    doc: 'operating',
    about: 'Lists what was done and refused, by whom, and how it ended.',
    commands: {
      'diag:audit --all': 'the same list',
      'diag:audit-verify': 'whether it is whole',
      'op:list': 'what goes on now',
    },
  },
  diagnostics: {
    doc: 'operating',
    about: 'Shows whether the hosts reach each other, and over which transport.',
    commands: {
      'diag:ping HOST': 'tries each of its addresses',
      'diag:modules': 'the OSGi bundles that run here',
    },
  },
} satisfies Record<string, Help>;

/** The pages of the core features, which stay while the modules behind them are replaced. */
export const CORE: Extension = {
  pages: [
    { order: 10, path: '/', title: 'Overview', icon: 'overview', component: Overview, help: HELP.overview },
    { order: 20, path: '/hosts', title: 'Linked Edge Hosts', icon: 'hosts', component: Hosts, help: HELP.hosts },
    { order: 30, path: '/content', title: 'Content', icon: 'content', component: Content, help: HELP.content },
    { order: 40, path: '/cluster', title: 'Cluster', icon: 'cluster', component: Cluster, help: HELP.cluster },
    { order: 50, path: '/updates', title: 'Updates', icon: 'updates', component: Updates, help: HELP.updates },
    { order: 60, path: '/config', title: 'Configuration', icon: 'sliders', component: Configuration, help: HELP.config },
    { order: 70, path: '/access', title: 'Access', icon: 'key', component: Access, help: HELP.access },
    { order: 80, path: '/activity', title: 'Activity', icon: 'activity', component: Activity, help: HELP.activity },
    { order: 90, path: '/diagnostics', title: 'Diagnostics', icon: 'pulse', component: Diagnostics, help: HELP.diagnostics },
  ],
  cards: [
    { order: 10, page: '/diagnostics', component: Reachability },
    { order: 50, page: '/diagnostics', component: Transport },
    { order: 70, page: '/diagnostics', component: BundlesCard },
  ],
  auditTitles: AUDIT_TITLES,
};
