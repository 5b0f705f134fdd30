import { useEffect, useState } from 'preact/hooks';
import type { Reason } from '../../api';
import { seconds } from '../../format';
import { refresh } from '../../live';
import { Button } from '../../parts/Button';
import { Notice } from '../../parts/Notice';
import { PlanConfirm } from '../../parts/PlanConfirm';
import { needsRole, leaderLost, leaderOf, majorityLost, self, useNow, useStore } from '../../store';

const PATIENCE = 30; // seconds until a host may take over

/**
 * On a follower whose leader does not answer, and on a control-plane node that most others do not
 * answer: for how long, and what can be done about it.
 */
export function LeaderLost({ onFind }: { onFind: () => void }) {
  const state = useStore();
  const now = useNow();
  const lost = leaderLost(state);
  const closed = state.leader?.cannotTakeOver ?? null;
  useEffect(() => {
    // When Take over opens is a matter of time alone, so it may come without news.
    if (closed && lost >= PATIENCE && Math.floor(lost) % 5 === 0) {
      void refresh(['leader', 'link']).catch(() => {});
    }
  }, [now]);
  return lost === 0 ? null : <Lost seconds={lost} closed={closed} onFind={onFind} />;
}

interface LostProps {
  seconds: number;
  closed: Reason | null;
  onFind: () => void;
}

function Lost({ seconds: lost, closed, onFind }: LostProps) {
  const state = useStore();
  const [asked, ask] = useState(false);
  const notAdmin = needsRole(state, 'admin');
  const decides = state.link?.follower === false;
  const leader = leaderOf(state)?.name ?? 'the leader';
  const missing = decides ? 'the majority of the control plane' : leader;
  const me = self(state)?.name ?? 'This host';
  const restored = !decides && self(state)?.leader; // only then does a leader follow
  return (
    <>
      <Notice kind="warn">
        <strong>
          {restored ? 'No leader has answered' : `${missing.replace(/^the /, 'The ')} has not answered`}{' '}
          for <span role="timer">{seconds(lost)}</span>
        </strong>
        {restored ? (
          <p>
            This host was restored, and leads again only after a takeover. If other hosts have kept
            running, take over on one of them: they may have a newer state.
          </p>
        ) : (
          <p>
            {majorityLost(state)} Meanwhile the group keeps its content and its table, but accepts
            no changes here. If {missing} will not return soon, take over here.
            {!decides && ' If its address has changed, paste its token.'}
          </p>
        )}
        <div class="notice-actions">
          <Button kind="primary" icon="flag" reason={notAdmin ?? closed} reasonAs="note" onClick={() => ask(true)}>
            Take over
          </Button>
          {!decides && !restored && (
            <Button icon="link" reason={notAdmin} reasonAs="note" onClick={onFind}>
              Paste its token
            </Button>
          )}
        </div>
      </Notice>
      {asked && (
        <PlanConfirm
          title="Take over this group?"
          method="POST"
          path="/leader/takeover"
          danger
          after={() => refresh(['leader', 'link', 'hosts', 'content', 'sync'])}
          onClose={() => ask(false)}
        >
          <p>
            <strong>{me}</strong> becomes the leader of the same group, in its next generation. The
            other hosts follow it as soon as they have lost{' '}
            <strong>{restored ? 'their leader' : missing}</strong> too.
          </p>
          <p class="hint">
            Who returns later becomes a follower; what was accepted there alone is set aside and
            listed.
          </p>
        </PlanConfirm>
      )}
    </>
  );
}
