import { useState } from 'preact/hooks';
import { dateTime } from '../../format';
import { Button } from '../../parts/Button';
import { Confirm, DialogButton } from '../../parts/Dialog';
import { Field } from '../../parts/Field';
import { Notice } from '../../parts/Notice';
import { actorName, useStore } from '../../store';
import type { Freeze } from '../../updates';
import { cannotFreeze, freeze, unfreeze } from './actions';

/** Forbids rollouts, with the reason that everybody will be shown. */
export function FreezeButton() {
  const state = useStore();
  if (state.updates?.frozen) return null;
  return (
    <DialogButton icon="frost" reason={cannotFreeze(state)} dialog={(close) => <FreezeDialog onClose={close} />}>
      Freeze
    </DialogButton>
  );
}

function FreezeDialog({ onClose }: { onClose: () => void }) {
  const [reason, setReason] = useState('');
  return (
    <Confirm
      title="Freeze updates?"
      reason={reason.trim() === '' ? 'Say why, so that others know.' : null}
      action={() => freeze(reason.trim())}
      onClose={onClose}
    >
      <p>
        No rollout may begin or go on in the whole group until somebody unfreezes it. Hosts that
        have begun end what they do. Content goes on to be synced.
      </p>
      <Field
        label="Reason"
        value={reason}
        onInput={setReason}
        autofocus
        hint="Shown on every host, with your name."
      />
    </Confirm>
  );
}

/** Who forbade rollouts and why, for as long as that holds. */
export function Frozen() {
  const frozen = useStore().updates?.frozen;
  return frozen ? <FrozenBy frozen={frozen} /> : null;
}

function FrozenBy({ frozen }: { frozen: Freeze }) {
  const state = useStore();
  const [asked, ask] = useState(false);
  const who = actorName(state, frozen.by.name);
  return (
    <>
      <Notice kind="warn">
        <strong>Updates are frozen: {frozen.reason}</strong>
        <p>
          By {who} ({frozen.by.via}) on {dateTime(frozen.at)}. No rollout begins or goes on.
        </p>
        <div class="notice-actions">
          <Button icon="play" reason={cannotFreeze(state)} reasonAs="note" onClick={() => ask(true)}>
            Unfreeze
          </Button>
        </div>
      </Notice>
      {asked && (
        <Confirm title="Unfreeze updates?" action={unfreeze} onClose={() => ask(false)}>
          <p>
            Rollouts may begin and go on again in the whole group. {who} froze them:{' '}
            <strong>{frozen.reason}</strong>
          </p>
        </Confirm>
      )}
    </>
  );
}
