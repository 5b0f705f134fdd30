import { useState } from 'preact/hooks';
import type { Items, OpenSession } from '../../api';
import { ago, since } from '../../format';
import { usePolled } from '../../hooks';
import { remove } from '../../http';
import { Button } from '../../parts/Button';
import { Confirm } from '../../parts/Dialog';
import { useStore } from '../../store';
import { TableCard } from './parts';

/** The browsers that are signed in here. */
export function Sessions() {
  const own = useStore().session?.id;
  const [sessions, failed, after] = usePolled<Items<OpenSession>>('/sessions');
  const [asked, ask] = useState<OpenSession | null>(null);
  return (
    <>
      <TableCard
        title="Sessions"
        hint="A session ends after 15 idle minutes, and after 8 hours at the latest."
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
                <Button label={`End the session of ${session.user}`} onClick={() => ask(session)}>
                  End
                </Button>
              )}
            </td>
          </tr>
        ))}
      />
      {asked && (
        <Confirm
          title={`End the session of ${asked.user}?`}
          danger
          action={() => remove(`/sessions/${asked.id}`).then(after)}
          onClose={() => ask(null)}
        >
          <p>
            The browser at {asked.source} is signed out. <strong>{asked.user}</strong> can sign in again.
          </p>
        </Confirm>
      )}
    </>
  );
}
