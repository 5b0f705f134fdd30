import { leads, ROLE_WORDS, type ClusterNode, type NodeState } from '../../cluster';
import { at } from '../../format';
import { Chip, Why, type Tone } from '../../parts/Chip';
import { Icon, type IconName } from '../../parts/Icon';
import { Menu, type Entry } from '../../parts/Menu';
import { mayDeploy, useStore, type State } from '../../store';
import { notYours, notYoursToRemove } from './actions';

/** What the menu of a node asks for. */
export type Ask = 'remove' | 'replace' | 'restart' | 'logs' | 'credentials';

interface Look {
  tone: Tone;
  icon: IconName;
  word: string;
  /** How far on the way: waiting, joining, running. */
  far: number;
  /** What it means, where the node gives no reason. */
  means: string;
}

const LOOKS: Record<NodeState, Look> = {
  waiting: {
    tone: 'calm',
    icon: 'clock',
    word: 'Waiting',
    far: 1,
    means: 'Others join before it.',
  },
  joining: {
    tone: 'busy',
    icon: 'sync',
    word: 'Joining',
    far: 2,
    means: 'It starts what its role runs.',
  },
  starting: { tone: 'busy', icon: 'sync', word: 'Starting', far: 0, means: '' },
  upgrading: { tone: 'busy', icon: 'sync', word: 'Upgrading', far: 0, means: '' },
  running: { tone: 'good', icon: 'check', word: 'Running', far: 3, means: '' },
  failed: {
    tone: 'bad',
    icon: 'alert',
    word: 'Failed',
    far: 0,
    means: 'What its role runs has ended.',
  },
  away: { tone: 'bad', icon: 'off', word: 'Away', far: 0, means: 'It cannot be reached.' },
  leaving: {
    tone: 'busy',
    icon: 'sync',
    word: 'Leaving',
    far: 0,
    means: 'It goes back to Ready and stays linked.',
  },
};

/** One node; what is not green says why and what to do. */
export function NodeRow({ node, ask }: { node: ClusterNode; ask: (what: Ask) => void }) {
  const state = useStore();
  const look = LOOKS[node.state];
  const moves = node.state === 'waiting' || node.state === 'joining';
  const row = state.hosts.find((host) => host.id === node.host);
  return (
    <tr class={row?.self ? 'mine' : undefined}>
      <th scope="row">
        {node.name} {row?.self && <span class="tag">this host</span>}
        <small class="digest">{node.address}</small>
      </th>
      <td>
        <Role node={node} />
      </td>
      <td>
        <span class="cell">
          <Chip tone={look.tone} icon={look.icon} text={look.word} />
          {moves && (
            <span class="track" aria-hidden="true">
              {[1, 2, 3].map((step) => (
                <i class={step < look.far ? 'past' : step === look.far ? 'now' : ''} />
              ))}
            </span>
          )}
          <Why cell={{ reason: node.reason || look.means, fix: node.fix }} />
          {node.outdated && <span class="cell-why">Still on {node.outdated}.</span>}
        </span>
      </td>
      <td>
        <Facts facts={node.facts} />
      </td>
      <td class="end">
        <Menu label={`Actions for ${node.name}`} entries={entries(node, state, ask)}>
          <Icon name="dots" />
        </Menu>
      </td>
    </tr>
  );
}

function Role({ node }: { node: ClusterNode }) {
  if (node.role === 'worker') return <>{ROLE_WORDS.worker}</>;
  return (
    <span class="cell">
      <Chip tone="accent" icon="flag" text={ROLE_WORDS[node.role]} />
      {leads(node) && !node.deciding && (
        <span class="cell-why">It takes no part in decisions yet.</span>
      )}
    </span>
  );
}

function Facts({ facts }: { facts: Record<string, string> }) {
  const names = Object.keys(facts).sort();
  if (names.length === 0) return null;
  return (
    <dl class="published">
      {names.map((name) => (
        <div>
          <dt>{name}</dt> <dd>{linked(facts[name])}</dd>
        </div>
      ))}
    </dl>
  );
}

/** Web addresses in a text become links. */
function linked(text: string) {
  return text.split(/(https?:\/\/[^\s,]+)/).map((part, index) =>
    index % 2 === 0 ? (
      part
    ) : (
      <a href={part} target="_blank" rel="noreferrer">
        {part}
      </a>
    ),
  );
}

/** For a cluster that runs programs. */
function programEntries(state: State, ask: (what: Ask) => void): Entry[] {
  const cluster = state.cluster?.cluster;
  if (!cluster || cluster.driver === 'roles-only') return [];
  const viewer = state.session?.role === 'viewer' ? 'Ask an operator or an admin.' : null;
  const credentials: Entry = {
    text: 'Credentials',
    icon: 'key',
    action: () => ask('credentials'),
    reason: mayDeploy(state) ? null : 'Ask a deployer or an admin.',
  };
  return [
    { text: 'Logs', icon: 'terminal', action: () => ask('logs'), reason: viewer },
    ...(cluster.driver === 'containers' ? [] : [credentials]),
    {
      text: 'Restart',
      icon: 'play',
      action: () => ask('restart'),
      reason: notYours(state) ?? state.cluster?.cannotChange,
    },
  ];
}

function entries(node: ClusterNode, state: State, ask: (what: Ask) => void): Entry[] {
  const row = state.hosts.find((host) => host.id === node.host);
  const cluster = state.cluster?.cluster;
  const closed = (cluster && notYoursToRemove(state, cluster, node)) ?? state.cluster?.cannotChange;
  const free = state.cluster?.hosts.some((host) => !host.unfit);
  const ui: Entry[] = row
    ? [{ text: 'Open its Local UI', icon: 'external', href: at(row.addresses[0], row.uiPort) }]
    : [];
  return ui.concat(programEntries(state, ask), [
    {
      text: 'Replace',
      icon: 'sync',
      action: () => ask('replace'),
      reason: closed ?? (free ? null : 'No other linked host is Ready and Synced.'),
    },
    {
      text: 'Remove',
      icon: 'trash',
      danger: true,
      action: () => ask('remove'),
      reason: closed ?? node.cannotRemove,
    },
  ]);
}
