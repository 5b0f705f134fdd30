import { useState } from 'preact/hooks';
import type { ApiToken, Items, NewApiToken } from '../../api';
import { dateTime } from '../../format';
import { usePolled } from '../../hooks';
import { post, remove } from '../../http';
import { Button } from '../../parts/Button';
import { Copy } from '../../parts/Copy';
import { Confirm, Dialog } from '../../parts/Dialog';
import { Choice, Field } from '../../parts/Field';
import { FormDialog, RoleChoice, TableCard } from './parts';

const DAYS = { 1: 'In a day', 30: 'In 30 days', 90: 'In 90 days', 365: 'In a year', never: 'Never' };

/** What scripts sign in with. */
export function ApiTokens() {
  const [tokens, failed, after] = usePolled<Items<ApiToken>>('/tokens');
  const [making, setMaking] = useState(false);
  const [made, show] = useState<NewApiToken | null>(null);
  const [asked, ask] = useState<ApiToken | null>(null);
  const onMade = (token: NewApiToken) => {
    setMaking(false);
    show(token);
    void after();
  };
  return (
    <>
      <TableCard
        title="API tokens"
        hint="For scripts and for pulls from the registry. A token works on this host only."
        button={
          <Button icon="key" onClick={() => setMaking(true)}>
            Make token
          </Button>
        }
        failed={failed}
        columns={['Name', 'Role', 'Expires', 'Id']}
        rows={(tokens?.items ?? []).map((token) => (
          <tr key={token.id}>
            <th scope="row">{token.name}</th>
            <td data-label="Role">{token.role}</td>
            <td data-label="Expires">{token.expiresAt ? dateTime(token.expiresAt) : 'Never'}</td>
            <td data-label="Id">
              <code>{token.id}</code>
            </td>
            <td>
              {token.inFile ? (
                <span class="hint">In etc/bowline.yaml</span>
              ) : (
                <Button label={`Revoke ${token.name}`} onClick={() => ask(token)}>
                  Revoke
                </Button>
              )}
            </td>
          </tr>
        ))}
      />
      {making && <MakeToken onMade={onMade} onClose={() => setMaking(false)} />}
      {made && <ShowToken made={made} onClose={() => show(null)} />}
      {asked && (
        <Confirm
          title={`Revoke ${asked.name}?`}
          danger
          action={() => remove(`/tokens/${asked.id}`).then(after)}
          onClose={() => ask(null)}
        >
          <p>Scripts that send this token are refused from now on.</p>
        </Confirm>
      )}
    </>
  );
}

function MakeToken({ onMade, onClose }: { onMade: (token: NewApiToken) => void; onClose: () => void }) {
  const [name, setName] = useState('');
  const [role, setRole] = useState('viewer');
  const [life, setLife] = useState('90');
  const days = life === 'never' ? null : Number(life);
  const action = () => post<NewApiToken>('/tokens', { name: name.trim(), role, days }).then(onMade);
  return (
    <FormDialog title="Make an API token" verb="Make" action={action} onClose={onClose}>
      <Field label="Name" value={name} onInput={setName} hint="The audit log names the script by it." autofocus />
      <RoleChoice role={role} onPick={setRole} forToken />
      <Choice label="Expires" value={life} options={DAYS} onPick={setLife} hint="By the clock of this host." />
    </FormDialog>
  );
}

function ShowToken({ made, onClose }: { made: NewApiToken; onClose: () => void }) {
  return (
    <Dialog
      title={`The API token ${made.name}`}
      onClose={onClose}
      actions={
        <>
          <Copy text={made.token} kind="primary" />
          <Button onClick={onClose}>Done</Button>
        </>
      }
    >
      <p>Copy it now. It is not shown again.</p>
      <code class="token">{made.token}</code>
      {made.role === 'pull' ? (
        <p class="hint">Log in to the registry with any user name and this token as the password.</p>
      ) : (
        <p class="hint">
          Send it in the header <code>Authorization: Bearer …</code>
        </p>
      )}
    </Dialog>
  );
}
