import { useAction } from '../../hooks';
import { post } from '../../http';
import { refresh } from '../../live';
import { Button } from '../../parts/Button';
import { Icon } from '../../parts/Icon';
import { ProblemNotice } from '../../parts/Notice';
import { needsRole, useStore } from '../../store';

/** What a host that is not linked can become. */
export function Standalone({ onLink }: { onLink: () => void }) {
  return (
    <div class="pair">
      <LeadCard />
      <JoinCard onLink={onLink} />
    </div>
  );
}

function LeadCard() {
  const state = useStore();
  const closed = needsRole(state, 'operator') ?? state.leader?.cannotStart;
  const [busy, failed, lead] = useAction(() => post('/leader').then(() => refresh(['leader', 'hosts', 'link'])));
  return (
    <section class="card choice">
      <span class="emblem">
        <Icon name="flag" />
      </span>
      <h2>Lead a group</h2>
      <p>
        Generate tokens here and paste them on the other hosts. Content uploaded and settings
        changed on this host then reach all of them.
      </p>
      <ProblemNotice problem={failed} />
      <Button kind="primary" busy={busy} reason={closed} reasonAs="note" onClick={lead}>
        Generate token
      </Button>
    </section>
  );
}

function JoinCard({ onLink }: { onLink: () => void }) {
  const state = useStore();
  const { link } = state;
  const closed = needsRole(state, 'admin') ?? link?.cannotLink;
  return (
    <section class="card choice">
      <span class="emblem">
        <Icon name="link" />
      </span>
      <h2>Join a group</h2>
      <p>
        Paste a token that a leader shows. You see what this host is about to join, and what it
        brings, before anything changes.
      </p>
      {link?.last?.status === 'failed' && <ProblemNotice problem={link.last.reason} />}
      <Button kind="primary" icon="link" reason={closed} reasonAs="note" onClick={onLink}>
        Link this device to another
      </Button>
    </section>
  );
}
