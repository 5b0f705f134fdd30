import { useState } from 'preact/hooks';
import { dateTime } from '../../format';
import { Button } from '../../parts/Button';
import { Confirm, DialogButton } from '../../parts/Dialog';
import { Field } from '../../parts/Field';
import { Notice } from '../../parts/Notice';
import { actorName, useStore } from '../../store';
import type { Freeze } from '../../updates';
import { cannotFreeze, freeze, unfreeze } from './actions';

/** Lets an admin block rollouts and give a reason that all users can see. */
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
      reason={reason.trim() === '' ? 'Enter a reason.' : null}
      action={() => freeze(reason.trim())}
      onClose={onClose}
    >
      <p>
        No rollout can start or continue in this site until an admin unfreezes updates. Hosts that
        are already updating will finish. Content continues to sync.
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

/** While updates are frozen, shows who froze them and why. */
export function Frozen() {
  const frozen = useStore().updates?.frozen;
  return frozen ? <FrozenBy frozen={frozen} /> : null;
}

function FrozenBy({ frozen }: { frozen: Freeze }) {
  const state = useStore();
  const [selected, select] = useState(false);
  const who = actorName(state, frozen.by.name);
  return (
    <>
      <Notice kind="warn">
        <strong>Updates are frozen: {frozen.reason}</strong>
        <p>
          Frozen by {who} ({frozen.by.via}) on {dateTime(frozen.at)}. No rollout can start or continue.
        </p>
        <div class="notice-actions">
          <Button icon="play" reason={cannotFreeze(state)} reasonAs="note" onClick={() => select(true)}>
            Unfreeze
          </Button>
        </div>
      </Notice>
      {selected && (
        <Confirm title="Unfreeze updates?" action={unfreeze} onClose={() => select(false)}>
          <p>
            Rollouts will be allowed again in this site. {who} froze updates for this reason:{' '}
            <strong>{frozen.reason}</strong>
          </p>
        </Confirm>
      )}
    </>
  );
}
