import {
  Button,
  call,
  Card,
  Confirm,
  Field,
  Notice,
  post,
  ProblemNotice,
  useAgent,
  useDryRun,
  useRole,
  useState,
  whyNot,
  type Extension,
} from 'bowline';
import type { PowerPlan } from 'rest';

const ACTIONS = [
  { path: '/host/reboot', verb: 'Reboot', icon: 'sync', after: 'They start again with the machine.' },
  {
    path: '/host/poweroff',
    verb: 'Shut down',
    icon: 'power',
    after: 'The machine stays off until somebody switches it on; Bowline cannot do that.',
  },
] as const;

type Action = (typeof ACTIONS)[number];

/** Reboots this machine, or shuts it down. */
function Power() {
  const { connected } = useAgent();
  const reason = useRole('admin');
  const [asked, ask] = useState<Action | null>(null);
  const [begun, begin] = useState<PowerPlan | null>(null);
  if (begun && !connected) begin(null); // it is down, and the top bar says so
  const buttons = ACTIONS.map((action) => (
    <Button key={action.path} icon={action.icon} reason={reason} onClick={() => ask(action)}>
      {action.verb}
    </Button>
  ));
  return (
    <Card
      title="Reboot and shutdown"
      hint="For this host only. Another host has them in its own Local UI."
      actions={buttons}
    >
      {begun && (
        <Notice kind="warn">
          {begun.host} goes down in {begun.delaySeconds} seconds.
        </Notice>
      )}
      {asked && <PowerDialog action={asked} onBegun={begin} onClose={() => ask(null)} />}
    </Card>
  );
}

interface Props {
  action: Action;
  onBegun: (plan: PowerPlan) => void;
  onClose: () => void;
}

function PowerDialog({ action: { path, verb, after }, onBegun, onClose }: Props) {
  const [name, setName] = useState('');
  const planned = useDryRun(path, (more) => call<PowerPlan>('POST', `${path}?dryRun=true`, undefined, more));
  const plan = planned && 'host' in planned ? planned : null;
  return (
    <Confirm
      title={`${verb} ${plan?.host ?? 'this host'}?`}
      danger
      reason={whyNot(planned) ?? (name.trim() === plan?.host ? null : 'Type the name of this host.')}
      action={() => post<PowerPlan>(path, { name: name.trim() }).then(onBegun)}
      onClose={onClose}
    >
      <p>All programs on the machine end, also those of a cluster. {after}</p>
      {planned && <ProblemNotice problem={'failed' in planned ? planned.failed : planned.refused} />}
      {plan?.warnings.map((warning) => (
        <Notice kind="warn">{warning}</Notice>
      ))}
      {!plan?.refused && (
        <Field label="Type the name of this host to confirm" value={name} onInput={setName} autofocus />
      )}
    </Confirm>
  );
}

const HELP = { doc: 'power', commands: { 'host:reboot': 'reboots this machine; host:poweroff shuts it down' } };

export default {
  cards: [{ page: '/diagnostics', order: 60, component: Power, help: HELP }],
  auditTitles: {
    'host.poweroff': 'Shutdown',
    'host.reboot': 'Reboot',
  },
} satisfies Extension;
