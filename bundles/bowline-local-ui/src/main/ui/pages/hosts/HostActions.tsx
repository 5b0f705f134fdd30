import type { HostRow } from '../../api';
import { refresh } from '../../live';
import { PlanConfirm } from '../../parts/PlanConfirm';
import { ago } from '../../format';
import { leaderOf, self, useStore } from '../../store';

interface Props {
  host: HostRow;
  onClose: () => void;
}

const after = () => refresh(['hosts', 'leader', 'link']);

/** Unlinks a follower from the leader's side. */
export function UnlinkHost({ host, onClose }: Props) {
  if (host.self) return <UnlinkThisHost onClose={onClose} />;
  return (
    <PlanConfirm
      title={`Unlink ${host.name}?`}
      method="DELETE"
      path={`/hosts/${host.id}`}
      danger
      after={after}
      onClose={onClose}
    >
      <p>
        <strong>{host.name}</strong> ({host.addresses[0]}) will leave the group and keep its content.
        You can then link it to another host or use it as a standalone host.
      </p>
      <p class="hint">The other hosts stay linked. To rejoin, {host.name} needs a new token.</p>
    </PlanConfirm>
  );
}

/** Unlinks this follower, even if its leader is unreachable. */
export function UnlinkThisHost({ onClose }: { onClose: () => void }) {
  const state = useStore();
  return (
    <PlanConfirm
      title={`Unlink ${self(state)?.name ?? 'this host'}?`}
      method="DELETE"
      path="/link"
      danger
      after={after}
      onClose={onClose}
    >
      <p>
        This host will leave the group led by <strong>{leaderOf(state)?.name ?? 'its leader'}</strong> and
        keep its content. You can then link it to another host or use it as a standalone host.
      </p>
      <p class="hint">The other hosts stay linked. To rejoin, this host needs a new token.</p>
    </PlanConfirm>
  );
}

/** Removes a permanently lost host from the group. */
export function ForgetHost({ host, onClose }: Props) {
  return (
    <PlanConfirm
      title={`Forget ${host.name}?`}
      method="DELETE"
      path={`/hosts/${host.id}?forget=true`}
      danger
      after={after}
      onClose={onClose}
    >
      <p>
        <strong>{host.name}</strong> ({host.addresses[0]}) will be permanently removed from the group.
        It was last seen {host.lastContact ? ago(host.lastContact) : 'before this host started'}. Forget
        a host only if you do not expect it to return.
      </p>
      <p class="hint">
        If the host does return, it will not rejoin automatically. You must link it again with a new
        token.
      </p>
    </PlanConfirm>
  );
}
