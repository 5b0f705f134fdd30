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

/** Lists, creates and revokes the tokens that authenticate scripts. */
export function ApiTokens() {
  const [tokens, failed, after] = usePolled<Items<ApiToken>>('/tokens');
  const [creating, setCreating] = useState(false);
  const [created, show] = useState<NewApiToken | null>(null);
  const [selected, select] = useState<ApiToken | null>(null);
  const onCreated = (token: NewApiToken) => {
    setCreating(false);
    show(token);
    void after();
  };
  return (
    <>
      <TableCard
        title="API tokens"
        hint="API tokens authenticate scripts and image pulls. A token is valid only on this host."
        button={
          <Button icon="key" onClick={() => setCreating(true)}>
            Create token
          </Button>
        }
        failed={failed}
        columns={['Name', 'Role', 'Expires', 'ID']}
        rows={(tokens?.items ?? []).map((token) => (
          <tr key={token.id}>
            <th scope="row">{token.name}</th>
            <td data-label="Role">{token.role}</td>
            <td data-label="Expires">{token.expiresAt ? dateTime(token.expiresAt) : 'Never'}</td>
            <td data-label="ID">
              <code>{token.id}</code>
            </td>
            <td>
              {token.inFile ? (
                <span class="hint">Defined in etc/bowline.yaml</span>
              ) : (
                <Button label={`Revoke ${token.name}`} onClick={() => select(token)}>
                  Revoke
                </Button>
              )}
            </td>
          </tr>
        ))}
      />
      {creating && <CreateToken onCreated={onCreated} onClose={() => setCreating(false)} />}
      {created && <ShowToken created={created} onClose={() => show(null)} />}
      {selected && (
        <Confirm
          title={`Revoke ${selected.name}?`}
          danger
          action={() => remove(`/tokens/${selected.id}`).then(after)}
          onClose={() => select(null)}
        >
          <p>Requests that use this token will be rejected.</p>
        </Confirm>
      )}
    </>
  );
}

function CreateToken({ onCreated, onClose }: { onCreated: (token: NewApiToken) => void; onClose: () => void }) {
  const [name, setName] = useState('');
  const [role, setRole] = useState('viewer');
  const [life, setLife] = useState('90');
  const days = life === 'never' ? null : Number(life);
  const action = () => post<NewApiToken>('/tokens', { name: name.trim(), role, days }).then(onCreated);
  return (
    <FormDialog title="Create an API token" verb="Create" action={action} onClose={onClose}>
      <Field label="Name" value={name} onInput={setName} hint="Shown in the audit log." autofocus />
      <RoleChoice role={role} onPick={setRole} forToken />
      <Choice label="Expires" value={life} options={DAYS} onPick={setLife} hint="Based on this host’s clock." />
    </FormDialog>
  );
}

function ShowToken({ created, onClose }: { created: NewApiToken; onClose: () => void }) {
  return (
    <Dialog
      title={`API token ${created.name}`}
      onClose={onClose}
      actions={
        <>
          <Copy text={created.token} kind="primary" />
          <Button onClick={onClose}>Done</Button>
        </>
      }
    >
      <p>Copy the token now. It will not be shown again.</p>
      <code class="token">{created.token}</code>
      {created.role === 'pull' ? (
        <p class="hint">Log in to the registry with any user name and this token as the password.</p>
      ) : (
        <p class="hint">
          Send the token in the header <code>Authorization: Bearer …</code>
        </p>
      )}
    </Dialog>
  );
}
