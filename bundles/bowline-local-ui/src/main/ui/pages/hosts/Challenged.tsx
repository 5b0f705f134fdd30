import { useState } from 'preact/hooks';
import type { Challenge } from '../../api';
import { refresh } from '../../live';
import { Button } from '../../parts/Button';
import { Notice } from '../../parts/Notice';
import { PlanConfirm } from '../../parts/PlanConfirm';
import { needsRole, self, useStore } from '../../store';

const after = () => refresh(['leader', 'link', 'hosts', 'content', 'sync']);

/** On a leader whose group another host has taken over: follow it, or take over again. */
export function Challenged() {
  const challenge = useStore().leader?.challenge;
  return challenge ? <ChallengedBy challenge={challenge} /> : null;
}

function ChallengedBy({ challenge }: { challenge: Challenge }) {
  const state = useStore();
  const [asked, ask] = useState<'yield' | 'takeover' | null>(null);
  const { name, address, generation, following, members } = challenge;
  const notAdmin = needsRole(state, 'admin');
  const me = self(state)?.name ?? 'This host';
  return (
    <>
      <Notice kind="warn">
        <strong>
          {name} has taken over this group (generation {generation}): {following} of {members}{' '}
          {members === 1 ? 'host follows' : 'hosts follow'} it.
        </strong>
        <p>
          {state.leader?.cannotStart
            ? 'This host accepts no changes until it follows or takes over.'
            : `This host leads on. Follow ${name}, take over, or unlink ${name} below.`}
        </p>
        <p>
          Follow {name} only if you know who took over: a leader can run programs on every host.
          Otherwise unlink {name} and revoke your join tokens.
        </p>
        <div class="notice-actions">
          <Button
            kind="primary"
            icon="link"
            reason={notAdmin}
            reasonAs="note"
            onClick={() => ask('yield')}
          >{`Follow ${name}`}</Button>
          <Button icon="flag" reason={notAdmin ?? state.leader?.cannotTakeOver} reasonAs="note" onClick={() => ask('takeover')}>
            Take over
          </Button>
        </div>
      </Notice>
      {asked === 'yield' && (
        <PlanConfirm
          title={`Follow ${name}?`}
          method="POST"
          path="/leader/yield"
          after={after}
          onClose={() => ask(null)}
        >
          <p>
            <strong>{me}</strong> stops leading and follows <strong>{name}</strong> ({address}).
            What this host alone accepted is set aside and listed here.
          </p>
        </PlanConfirm>
      )}
      {asked === 'takeover' && (
        <PlanConfirm
          title="Take over this group?"
          method="POST"
          path="/leader/takeover"
          danger
          after={after}
          onClose={() => ask(null)}
        >
          <p>
            <strong>{me}</strong> leads on in a generation above {generation}. The hosts that follow{' '}
            <strong>{name}</strong> are asked to follow {me} again.
          </p>
        </PlanConfirm>
      )}
    </>
  );
}
