import type { Token } from '../../api';
import { clock } from '../../format';
import { call, url } from '../../http';
import { refresh } from '../../live';
import { Copy } from '../../parts/Copy';
import { Chip } from '../../parts/Chip';
import { DialogButton } from '../../parts/Dialog';
import { ProblemNotice, Loading } from '../../parts/Notice';
import { PlanConfirm } from '../../parts/PlanConfirm';
import { Ring } from '../../parts/Ring';
import { needsRole, leaderLost, self, useNow, useStore } from '../../store';

const LIFETIME = 120; // the lifetime of a token, in seconds
const MIN_TIME_TO_PASTE = 30; // seconds; with less time left, "Copy" requests a fresh token
const JOIN = 'bowline link:join';

/** Shows the current pairing token as text and as a QR code, with its remaining time. */
export function TokenCard() {
  const state = useStore();
  const { leader, session, tokenEnds } = state;
  useNow(500);
  const token = leader?.token;
  const left = (tokenEnds - performance.now()) / 1000;
  return (
    <section class="card token-card" aria-labelledby="token-title">
      <header>
        <div>
          <h2 id="token-title">Token</h2>
          <p class="hint">
            On the other host, open <b>Linked Edge Hosts</b>, click{' '}
            <b>Link this device to another</b>, paste this token and click <b>Confirm</b>.
          </p>
        </div>
        <StopLeading />
      </header>
      {session?.role === 'viewer' ? (
        <p class="hint">The token is a secret, so viewers cannot see it.</p>
      ) : leader?.challenge && leader.cannotStart ? (
        <p class="hint">Token generation is paused until this host follows the new leader or takes over.</p>
      ) : leaderLost(state) > 0 ? (
        <p class="hint">
          Token generation is paused until quorum is restored or this host takes over.
        </p>
      ) : leader?.cannotStart ? (
        <ProblemNotice problem={leader.cannotStart} />
      ) : !token || left <= 0 ? (
        <Loading text="Generating the next token" />
      ) : (
        <div class="token-body">
          <div class="token-main">
            <code class="token" tabIndex={0} aria-label="Token">
              {token.text}
            </code>
            <div class="token-line">
              <Copy text={left < MIN_TIME_TO_PASTE ? fresh : token.text} kind="primary" />
              <Chip tone="calm" icon="key" text="works once" />
              <span class="hint">contains {token.addresses.join(', ')} and a one-time password</span>
            </div>
            <p class="hint">
              Or run <code>{JOIN}</code> on the other host and paste the token.
            </p>
          </div>
          <div class="token-side">
            <Ring left={left} of={LIFETIME} />
            <p>
              expires <b>{clock(Date.parse(token.expiresAt))}</b>
              <small>a new token is generated automatically</small>
            </p>
            <img
              class="qr"
              alt="The token as a QR code"
              src={url(`/leader/token.svg?until=${encodeURIComponent(token.expiresAt)}`)}
            />
          </div>
        </div>
      )}
    </section>
  );
}

async function fresh() {
  const { text } = await call<Token>('GET', '/leader/token');
  await refresh(['leader']);
  return text;
}

function StopLeading() {
  const state = useStore();
  const dialog = (close: () => void) => (
    <PlanConfirm
      title="Stop token generation?"
      method="DELETE"
      path="/leader"
      danger
      after={() => refresh(['leader', 'hosts', 'link'])}
      onClose={close}
    >
      <p>
        <strong>{self(state)?.name}</strong> will stop being a leader, and the current token will become
        invalid immediately. The host keeps its content and settings.
      </p>
      <p class="hint">You can then link it to another host as a follower.</p>
    </PlanConfirm>
  );
  return (
    <DialogButton kind="danger" reason={needsRole(state, 'operator') ?? state.leader?.cannotStop} dialog={dialog}>
      Stop token generation
    </DialogButton>
  );
}
