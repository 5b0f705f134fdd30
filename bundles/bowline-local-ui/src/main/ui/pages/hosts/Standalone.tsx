import { useAction } from '../../hooks';
import { post } from '../../http';
import { refresh } from '../../live';
import { Button } from '../../parts/Button';
import { Icon } from '../../parts/Icon';
import { ProblemNotice } from '../../parts/Notice';
import { needsRole, useStore } from '../../store';

/** The two options for a standalone host: lead a group or join one. */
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
  const blocked = needsRole(state, 'operator') ?? state.leader?.cannotStart;
  const [busy, failed, lead] = useAction(() => post('/leader').then(() => refresh(['leader', 'hosts', 'link'])));
  return (
    <section class="card choice">
      <span class="emblem">
        <Icon name="flag" />
      </span>
      <h2>Lead a group</h2>
      <p>
        Generate tokens here and paste them on the other hosts. This host’s content and settings
        are then synced to all of them.
      </p>
      <ProblemNotice problem={failed} />
      <Button kind="primary" busy={busy} reason={blocked} reasonAs="note" onClick={lead}>
        Generate token
      </Button>
    </section>
  );
}

function JoinCard({ onLink }: { onLink: () => void }) {
  const state = useStore();
  const { link } = state;
  const blocked = needsRole(state, 'admin') ?? link?.cannotLink;
  return (
    <section class="card choice">
      <span class="emblem">
        <Icon name="link" />
      </span>
      <h2>Join a group</h2>
      <p>
        Paste a token from the group’s leader. Before anything changes, you can review the group and
        the content that this host will add to it.
      </p>
      {link?.last?.status === 'failed' && <ProblemNotice problem={link.last.reason} />}
      <Button kind="primary" icon="link" reason={blocked} reasonAs="note" onClick={onLink}>
        Link this device to another
      </Button>
    </section>
  );
}
