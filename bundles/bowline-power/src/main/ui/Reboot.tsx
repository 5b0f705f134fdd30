import { Choice, DialogButton, go, PlanConfirm, useAgent, useQuorum, useRole, useState } from 'bowline';

/** Drains and reboots one linked host, or all of them in turn. */
export function RebootButton() {
  const reason = useRole('admin');
  const noQuorum = useQuorum();
  const { groupRole } = useAgent();
  if (groupRole === 'standalone') return null;
  return (
    <DialogButton
      icon="sync"
      reason={reason ?? (groupRole === 'leader' ? noQuorum : 'Open the Local UI of a leader.')}
      dialog={(close) => <RebootDialog onClose={close} />}
    >
      Reboot hosts
    </DialogButton>
  );
}

function RebootDialog({ onClose }: { onClose: () => void }) {
  const { hosts } = useAgent();
  const [host, setHost] = useState('');
  const options: Record<string, string> = { '': 'All hosts, one at a time' };
  for (const { id, name } of hosts) options[id] = name;
  return (
    <PlanConfirm
      title="Reboot hosts?"
      method="POST"
      path="/site/reboot"
      body={host ? { hosts: [host] } : {}}
      danger
      phraseField="confirm"
      after={() => go('/activity')}
      onClose={onClose}
    >
      <Choice label="Hosts to reboot" value={host} options={options} onPick={setHost} />
    </PlanConfirm>
  );
}
