import { useEffect, useState } from 'preact/hooks';
import type { HostCheck, HostRow } from '../../api';
import { sentence } from '../../format';
import { useAction } from '../../hooks';
import { post } from '../../http';
import { Button } from '../../parts/Button';
import { Dialog } from '../../parts/Dialog';
import { Fact } from '../../parts/Fact';
import { Field } from '../../parts/Field';
import { ProblemNotice, Loading } from '../../parts/Notice';
import { Steps } from '../../parts/Steps';
import { needsRole, self, useStore } from '../../store';

/** Tests the connection from this host to each of another host's addresses, or to a new address. */
export function HostCheckDialog({ host, onClose }: { host: HostRow; onClose: () => void }) {
  const [found, setFound] = useState<HostCheck | null>(null);
  const [address, setAddress] = useState('');
  const query = address.trim() && `?address=${encodeURIComponent(address.trim())}`;
  const [busy, failed, check] = useAction(() => post<HostCheck>(`/hosts/${host.id}/check${query}`).then(setFound));
  const state = useStore();
  const here = self(state)?.name ?? 'this host';
  useEffect(check, []);
  return (
    <Dialog
      title={`Connection check for ${host.name}`}
      onClose={onClose}
      wide
      actions={
        <>
          <Button icon="sync" busy={busy} onClick={check}>
            Check again
          </Button>
          <Button kind="primary" onClick={onClose}>
            Close
          </Button>
        </>
      }
    >
      <div class="progress" aria-live="polite">
        {busy && <Loading text={`Connecting from ${here} to ${host.name}`} />}
        <ProblemNotice problem={failed} />
        {!busy && !failed && found && <Found check={found} host={host} here={here} />}
      </div>
      {(address || host.health.state === 'unreachable') && !needsRole(state, 'admin') && (
        <Field
          label="New address"
          value={address}
          onInput={setAddress}
          hint={`If ${host.name} has a new IP address, enter it and check again. The hosts then reconnect.`}
        />
      )}
    </Dialog>
  );
}

function Found({ check, host, here }: { check: HostCheck; host: HostRow; here: string }) {
  const responded = check.tries.some((one) => !one.failed);
  return (
    <>
      <p class="hint">
        Each address was tested from {here}. {responded || `${host.name} did not respond.`}
      </p>
      <Steps
        label="Addresses"
        lined
        rows={check.tries.map((one) => ({
          title: one.endpoint,
          status: one.failed ? 'failed' : 'completed',
          detail: one.failed
            ? `${one.failed.title}. ${sentence(one.failed.detail)} Failed after ${one.millis} ms.`
            : `responded in ${one.millis} ms`,
          fix: one.failed?.fix,
        }))}
      />
      {check.standing && (
        <dl class="facts">
          <Fact name="Reported state">{check.standing}</Fact>
        </dl>
      )}
    </>
  );
}
