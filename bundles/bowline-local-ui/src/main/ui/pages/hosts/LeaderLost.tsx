import { useEffect, useState } from 'preact/hooks';
import type { Reason } from '../../api';
import { isKubernetes } from '../../cluster';
import { seconds } from '../../format';
import { refresh } from '../../live';
import { Button } from '../../parts/Button';
import { Link } from '../../parts/Link';
import { Notice } from '../../parts/Notice';
import { PlanConfirm } from '../../parts/PlanConfirm';
import { needsRole, leaderLost, leaderOf, majorityLost, self, useNow, useStore } from '../../store';

const TAKEOVER_DELAY = 30; // seconds before a host may take over

/**
 * Shown on a follower whose leader is unreachable, and on a control-plane node that has lost quorum. Reports the
 * duration of the outage and offers a takeover.
 */
export function LeaderLost({ onFind }: { onFind: () => void }) {
  const state = useStore();
  const now = useNow();
  const lost = leaderLost(state);
  const blocked = state.leader?.cannotTakeOver ?? null;
  useEffect(() => {
    // Poll, because no event is sent when the delay ends and "Take over" becomes available.
    if (blocked && lost >= TAKEOVER_DELAY && Math.floor(lost) % 5 === 0) {
      void refresh(['leader', 'link']).catch(() => {});
    }
  }, [now]);
  return lost === 0 ? null : <Lost seconds={lost} blocked={blocked} onFind={onFind} />;
}

interface LostProps {
  seconds: number;
  blocked: Reason | null;
  onFind: () => void;
}

function Lost({ seconds: lost, blocked, onFind }: LostProps) {
  const state = useStore();
  const [selected, select] = useState(false);
  const notAdmin = needsRole(state, 'admin');
  const voter = state.link?.follower === false;
  const leader = leaderOf(state)?.name ?? 'the leader';
  const missing = voter ? 'the control-plane majority' : leader;
  const me = self(state)?.name ?? 'This host';
  const restored = !voter && self(state)?.leader; // a leader acts as a follower only after a restore
  const recovers = voter && isKubernetes(state.cluster?.cluster); // a takeover alone leaves Kubernetes down
  return (
    <>
      <Notice kind="warn">
        <strong>
          {restored ? 'No leader has responded' : `${missing.replace(/^the /, 'The ')} has been unreachable`}{' '}
          for <span role="timer">{seconds(lost)}</span>
        </strong>
        {restored ? (
          <p>
            This host was restored from a backup and must take over before it can lead again. If other
            hosts kept running, take over on one of them instead, because their state may be newer.
          </p>
        ) : (
          <p>
            {majorityLost(state)} Content and host status remain available, but changes are refused on
            this host. If you do not expect {missing} to return soon,{' '}
            {recovers ? 'recover the cluster, which also takes over the group.' : 'take over.'}
            {voter
              ? ' If a node’s address has changed, choose “Run check” in its menu and enter the new address.'
              : ' If the leader’s address has changed, paste a new token from it.'}
          </p>
        )}
        <div class="notice-actions">
          {recovers && (
            <Link class="button primary" href="/cluster">
              Go to Recover
            </Link>
          )}
          <Button
            kind={recovers ? 'plain' : 'primary'}
            icon="flag"
            reason={notAdmin ?? blocked}
            reasonAs="note"
            onClick={() => select(true)}
          >
            Take over
          </Button>
          {!voter && !restored && (
            <Button icon="link" reason={notAdmin} reasonAs="note" onClick={onFind}>
              Paste leader’s token
            </Button>
          )}
        </div>
      </Notice>
      {selected && (
        <PlanConfirm
          title="Take over this group?"
          method="POST"
          path="/leader/takeover"
          danger
          after={() => refresh(['leader', 'link', 'hosts', 'content', 'sync'])}
          onClose={() => select(false)}
        >
          <p>
            <strong>{me}</strong> will become the leader and start a new generation of this group. The
            other hosts will follow it once they too lose contact with{' '}
            <strong>{restored ? 'their leader' : missing}</strong>.
          </p>
          <p class="hint">
            If a former leader returns, it becomes a follower. Any changes that it did not replicate are
            set aside and listed.
          </p>
        </PlanConfirm>
      )}
    </>
  );
}
