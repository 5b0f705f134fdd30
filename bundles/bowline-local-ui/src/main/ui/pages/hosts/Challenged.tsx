import { useState } from 'preact/hooks';
import type { Challenge } from '../../api';
import { refresh } from '../../live';
import { Button } from '../../parts/Button';
import { Notice } from '../../parts/Notice';
import { PlanConfirm } from '../../parts/PlanConfirm';
import { needsRole, self, useStore } from '../../store';

const after = () => refresh(['leader', 'link', 'hosts', 'content', 'sync']);

/** Shown on a leader after another host has taken over its group. The user can follow that host or take over again. */
export function Challenged() {
  const challenge = useStore().leader?.challenge;
  return challenge ? <ChallengedBy challenge={challenge} /> : null;
}

function ChallengedBy({ challenge }: { challenge: Challenge }) {
  const state = useStore();
  const [selected, select] = useState<'yield' | 'takeover' | null>(null);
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
            ? 'This host refuses changes until it follows the new leader or takes over.'
            : `This host is still a leader. Follow ${name}, take over, or unlink ${name} below.`}
        </p>
        <p>
          Follow {name} only if you trust whoever took over, because a leader can run programs on every host.
          Otherwise, unlink {name} and revoke your join tokens.
        </p>
        <div class="notice-actions">
          <Button
            kind="primary"
            icon="link"
            reason={notAdmin}
            reasonAs="note"
            onClick={() => select('yield')}
          >{`Follow ${name}`}</Button>
          <Button
            icon="flag"
            reason={notAdmin ?? state.leader?.cannotTakeOver}
            reasonAs="note"
            onClick={() => select('takeover')}
          >
            Take over
          </Button>
        </div>
      </Notice>
      {selected === 'yield' && (
        <PlanConfirm
          title={`Follow ${name}?`}
          method="POST"
          path="/leader/yield"
          after={after}
          onClose={() => select(null)}
        >
          <p>
            <strong>{me}</strong> will become a follower of <strong>{name}</strong> ({address}).
            Changes that only this host accepted will be set aside and listed on this page.
          </p>
        </PlanConfirm>
      )}
      {selected === 'takeover' && (
        <PlanConfirm
          title="Take over this group?"
          method="POST"
          path="/leader/takeover"
          danger
          after={after}
          onClose={() => select(null)}
        >
          <p>
            <strong>{me}</strong> will lead the group in a new generation (after {generation}). The hosts
            that follow <strong>{name}</strong> will be asked to follow {me} again.
          </p>
        </PlanConfirm>
      )}
    </>
  );
}
