import { useState } from 'preact/hooks';
import type { PowerPlan } from 'rest';
import { call, post } from '../../http';
import { Button } from '../../parts/Button';
import { Confirm } from '../../parts/Dialog';
import { Field } from '../../parts/Field';
import { Notice, ProblemNotice } from '../../parts/Notice';
import { useLook, whyNot } from '../../parts/Planned';
import { useStore } from '../../store';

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
export function Power() {
  const { session, connected } = useStore();
  const [asked, ask] = useState<Action | null>(null);
  const [begun, begin] = useState<PowerPlan | null>(null);
  if (begun && !connected) begin(null); // it is down, and the top bar says so
  return (
    <section class="card flush" aria-labelledby="power-title">
      <div class="card-head">
        <div>
          <h2 id="power-title">Reboot and shutdown</h2>
          <p class="hint">For this host only. Another host has them in its own Local UI.</p>
        </div>
        <div class="head-actions">
          {ACTIONS.map((action) => (
            <Button
              key={action.path}
              icon={action.icon}
              reason={session?.role === 'admin' ? null : 'Only an admin may do that.'}
              reasonAs="tip"
              onClick={() => ask(action)}
            >
              {action.verb}
            </Button>
          ))}
        </div>
      </div>
      {begun && (
        <div class="inset">
          <Notice kind="warn">
            {begun.host} goes down in {begun.delaySeconds} seconds.
          </Notice>
        </div>
      )}
      {asked && <PowerDialog action={asked} onBegun={begin} onClose={() => ask(null)} />}
    </section>
  );
}

interface Props {
  action: Action;
  onBegun: (plan: PowerPlan) => void;
  onClose: () => void;
}

function PowerDialog({ action: { path, verb, after }, onBegun, onClose }: Props) {
  const [name, setName] = useState('');
  const planned = useLook(path, (more) => call<PowerPlan>('POST', `${path}?dryRun=true`, undefined, more));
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
