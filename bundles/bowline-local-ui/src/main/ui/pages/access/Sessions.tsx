import { useState } from 'preact/hooks';
import type { Items, OpenSession } from '../../api';
import { ago, since } from '../../format';
import { usePolled } from '../../hooks';
import { remove } from '../../http';
import { Button } from '../../parts/Button';
import { Confirm } from '../../parts/Dialog';
import { useStore } from '../../store';
import { TableCard } from './parts';

/** Lists the active browser sessions on this host. */
export function Sessions() {
  const own = useStore().session?.id;
  const [sessions, failed, after] = usePolled<Items<OpenSession>>('/sessions');
  const [selected, select] = useState<OpenSession | null>(null);
  return (
    <>
      <TableCard
        title="Sessions"
        hint="Sessions expire after 15 minutes of inactivity, or 8 hours after sign-in."
        failed={failed}
        columns={['User', 'From', 'Signed in', 'Last used']}
        rows={(sessions?.items ?? []).map((session) => (
          <tr key={session.id}>
            <th scope="row">{session.user}</th>
            <td data-label="From">{session.source}</td>
            <td data-label="Signed in">{since(session.signedInAt)}</td>
            <td data-label="Last used">{ago(session.usedAt)}</td>
            <td>
              {session.id === own ? (
                <span class="hint">This browser</span>
              ) : (
                <Button label={`End ${session.user}’s session`} onClick={() => select(session)}>
                  End
                </Button>
              )}
            </td>
          </tr>
        ))}
      />
      {selected && (
        <Confirm
          title={`End ${selected.user}’s session?`}
          danger
          action={() => remove(`/sessions/${selected.id}`).then(after)}
          onClose={() => select(null)}
        >
          <p>
            The browser at {selected.source} will be signed out. <strong>{selected.user}</strong> can sign in again.
          </p>
        </Confirm>
      )}
    </>
  );
}
