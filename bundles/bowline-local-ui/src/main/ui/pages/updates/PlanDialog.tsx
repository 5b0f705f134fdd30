import { useState } from 'preact/hooks';
import { Choice, Field } from '../../parts/Field';
import { PlanConfirm } from '../../parts/PlanConfirm';
import { useStore } from '../../store';
import { after, callFor, type RolloutRequest } from './actions';

interface Props {
  request: RolloutRequest;
  /**
   * The release or plug-in name. A rollback uses the plan's title instead, because the rollout being undone might not
   * be the newest one.
   */
  title?: string;
  onClose: () => void;
}

/** Previews a rollout: what will change, the order of the hosts, and what is kept. Confirming starts the rollout. */
export function PlanDialog({ request: given, title, onClose }: Props) {
  const [first, setFirst] = useState('');
  const [failures, setFailures] = useState('0');
  const forward = 'release' in given;
  const call = callFor(forward && first ? { ...given, first: [first] } : given);
  return (
    <PlanConfirm
      title={title && `${forward ? 'Roll out' : 'Remove'} ${title}?`}
      method={call.method}
      path={call.path}
      dryRunBody={call.body}
      body={forward ? { ...call.body, maxFailures: Number(failures) } : call.body}
      danger={!forward}
      reason={/^\d{1,6}$/.test(failures) ? null : 'Enter the number of hosts that may fail.'}
      after={after}
      onClose={onClose}
    >
      {forward && <FirstHost value={first} onChange={setFirst} />}
      {forward && (
        <Field
          label="Hosts that may fail"
          value={failures}
          onInput={setFailures}
          hint="If a host fails, it rolls back automatically. The rollout stops if this limit is exceeded."
        />
      )}
    </PlanConfirm>
  );
}

function FirstHost({ value, onChange }: { value: string; onChange: (id: string) => void }) {
  const options: Record<string, string> = { '': 'Let Bowline choose' };
  useStore().hosts.forEach((host) => (options[host.id] = host.name));
  return <Choice label="First host" value={value} options={options} onPick={onChange} />;
}
