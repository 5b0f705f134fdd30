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
import { SiteButton } from './Site';

const ACTIONS = [
  { path: '/host/reboot', verb: 'Reboot', icon: 'sync', after: 'They will start again after the reboot.' },
  {
    path: '/host/poweroff',
    verb: 'Shut down',
    icon: 'power',
    after: 'Bowline cannot power the machine back on.',
  },
] as const;

type Action = (typeof ACTIONS)[number];

/** Reboots this machine, or shuts it down. */
function Power() {
  const { connected } = useAgent();
  const reason = useRole('admin');
  const [selected, select] = useState<Action | null>(null);
  const [scheduled, setScheduled] = useState<PowerPlan | null>(null);
  if (scheduled && !connected) setScheduled(null); // the host is down, which the top bar already shows
  const buttons = ACTIONS.map((action) => (
    <Button key={action.path} icon={action.icon} reason={reason} onClick={() => select(action)}>
      {action.verb}
    </Button>
  ));
  return (
    <Card
      title="Reboot and shutdown"
      hint="Applies only to this host. For another host, open its Local UI."
      actions={buttons}
    >
      {scheduled && (
        <Notice kind="warn">
          {scheduled.host} will go down in {scheduled.delaySeconds} seconds. {scheduled.warnings.join(' ')}
        </Notice>
      )}
      {selected && <PowerDialog action={selected} onScheduled={setScheduled} onClose={() => select(null)} />}
    </Card>
  );
}

interface Props {
  action: Action;
  onScheduled: (plan: PowerPlan) => void;
  onClose: () => void;
}

function PowerDialog({ action: { path, verb, after }, onScheduled, onClose }: Props) {
  const [name, setName] = useState('');
  const planned = useDryRun(path, (more) => call<PowerPlan>('POST', `${path}?dryRun=true`, undefined, more));
  const plan = planned && 'host' in planned ? planned : null;
  return (
    <Confirm
      title={`${verb} ${plan?.host ?? 'this host'}?`}
      danger
      reason={whyNot(planned) ?? (name.trim() === plan?.host ? null : 'Type the name of this host.')}
      action={() => post<PowerPlan>(path, { name: name.trim() }).then(onScheduled)}
      onClose={onClose}
    >
      <p>
        Cluster workloads are stopped first, which can take two minutes. All other programs then stop. {after}
      </p>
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

const HELP = { doc: 'power', commands: { 'host:reboot': 'Reboot this host', 'host:poweroff': 'Shut down this host' } };

const SITE_HELP = { doc: 'power', commands: { 'site:poweroff': 'Shut down all hosts' } };

export default {
  cards: [{ page: '/host', order: 60, component: Power, help: HELP }],
  buttons: [{ page: '/hosts', order: 90, component: SiteButton, help: SITE_HELP }],
  auditTitles: {
    'host.poweroff': 'Shutdown',
    'host.reboot': 'Reboot',
    'site.poweroff': 'Site shutdown',
  },
} satisfies Extension;
