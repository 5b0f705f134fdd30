import { useState } from 'preact/hooks';
import { Dialog } from '../parts/Dialog';
import { Icon } from '../parts/Icon';
import { follow, usePath } from '../router';

interface Topic {
  about: string;
  /** The document that tells more. */
  doc: string;
  /** What does the same in the agent's shell, each with what it does. */
  commands: Record<string, string>;
}

const TOPICS: Record<string, Topic> = {
  '/': {
    doc: 'operating',
    about: 'Shows how this host and its group are, and what to do next.',
    commands: { 'link:status': 'who leads', 'cluster:status': 'the cluster and its nodes' },
  },
  '/hosts': {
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
  '/content': {
    doc: 'operating',
    about:
      'A file that is dropped here on a leader reaches every linked host, also one that is away ' +
      'now. Each host checks the digest of what it got.',
    commands: {
      'content:add FILE': 'a file of the agent’s machine',
      'content:add FOLDER': 'all files in it, in one act',
      'content:get NAME -o FILE': 'a copy on the agent’s machine',
      'content:list': 'what there is',
      'content:registry': 'how container engines pull the images',
      'content:sync': 'which host has what',
      'content:uploads': 'what has not ended yet',
    },
  },
  '/cluster': {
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
  '/updates': {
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
  '/config': {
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
  '/access': {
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
  '/activity': {
    doc: 'operating',
    about: 'Lists what was done and refused, by whom, and how it ended.',
    commands: {
      'diag:audit --all': 'the same list',
      'diag:audit-verify': 'whether it is whole',
      'op:list': 'what goes on now',
    },
  },
  '/diagnostics': {
    doc: 'monitoring',
    about: 'Shows whether the hosts reach each other, and over what, and what they have logged.',
    commands: {
      'diag:ping HOST': 'tries each of its addresses',
      'diag:logs HOST': 'the log of its agent',
      'diag:support --all -o FILE': 'writes a support bundle',
      'host:backup -o FILE': 'writes a backup of this host',
      'diag:bundles': 'the OSGi bundles that run here',
      'host:reboot': 'reboots this machine; host:poweroff shuts it down',
    },
  },
};

/** What the page is for, and the commands that do the same. */
export function Help() {
  const [open, setOpen] = useState(false);
  const topic = TOPICS[usePath()] ?? TOPICS['/'];
  return (
    <>
      <button type="button" class="icon-button" aria-label="Help" onClick={() => setOpen(true)}>
        <Icon name="help" />
      </button>
      {open && (
        <Dialog title="What this page is for" onClose={() => setOpen(false)}>
          <p>{topic.about}</p>
          <p>
            The same on this host’s machine, in the shell that <code>bin/bowline</code> opens:
          </p>
          <dl class="facts">
            {Object.entries(topic.commands).map(([command, does]) => (
              <>
                <dt>
                  <code>{command}</code>
                </dt>
                <dd>{does}</dd>
              </>
            ))}
          </dl>
          <p class="hint">
            Each command explains itself with <code>--help</code>. Scripts use the{' '}
            <a href="/api/v1/openapi.yaml">REST API</a>.
          </p>
          <p>
            <a
              href={`/docs/${topic.doc}`}
              onClick={(event) => {
                setOpen(false);
                follow(event, `/docs/${topic.doc}`);
              }}
            >
              Read the documentation
            </a>
          </p>
        </Dialog>
      )}
    </>
  );
}
