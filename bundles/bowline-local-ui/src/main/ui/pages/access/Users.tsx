import { useState } from 'preact/hooks';
import type { Items, User } from '../../api';
import { useGet, usePolled } from '../../hooks';
import { call, post, remove } from '../../http';
import { Button } from '../../parts/Button';
import { Confirm, DialogButton } from '../../parts/Dialog';
import { Choice, Field } from '../../parts/Field';
import { Icon } from '../../parts/Icon';
import { Menu, type Entry } from '../../parts/Menu';
import { groupRole, useStore } from '../../store';
import { Banner } from '../overview/Banner';
import { FormDialog, RoleChoice, TableCard } from './parts';
import { useNewPassword } from './Password';

const SCOPES: Record<User['scope'], string> = {
  host: 'This host',
  file: 'This host, from etc/bowline.yaml',
  site: 'All hosts of the site',
};

interface Props {
  user: User;
  after: () => Promise<void>;
  onClose: () => void;
}

type Selected = { user: User; Dialog: typeof RemoveUser };

const path = (user: User) => `/users/${encodeURIComponent(user.name)}`;

/** Lists and manages the users who can sign in to this host. */
export function Users() {
  const follower = groupRole(useStore()) === 'follower';
  const [users, failed, after] = usePolled<Items<User>>('/users');
  const [adding, setAdding] = useState(false);
  const [selected, select] = useState<Selected | null>(null);
  const entries = (user: User): Entry[] => {
    const remote = follower && user.scope === 'site' ? 'Manage site users on the leader.' : null;
    const fixed = user.scope === 'file' ? 'This user is managed in etc/bowline.yaml.' : remote;
    const open = (Dialog: Selected['Dialog']) => () => select({ user, Dialog });
    return [
      { text: 'Change role', icon: 'shield', reason: fixed, action: open(ChangeRole) },
      { text: 'Reset password', icon: 'key', reason: remote, action: open(ResetPassword) },
      { text: 'Remove', icon: 'trash', danger: true, reason: fixed, action: open(RemoveUser) },
    ];
  };
  return (
    <>
      <TableCard
        title="Users"
        hint="A site user can sign in to every linked host with the same password."
        button={
          <Button kind="primary" icon="user" onClick={() => setAdding(true)}>
            Add user
          </Button>
        }
        failed={failed}
        columns={['Name', 'Role', 'Signs in on']}
        rows={(users?.items ?? []).map((user) => (
          <tr key={user.name}>
            <th scope="row">{user.name}</th>
            <td data-label="Role">{user.role}</td>
            <td data-label="Signs in on">
              {SCOPES[user.scope]}
              {user.hidesGroupUser && <p class="hint">Overrides the site user with the same name.</p>}
            </td>
            <td class="end">
              <Menu label={`Actions for ${user.name}`} entries={entries(user)}>
                <Icon name="dots" />
              </Menu>
            </td>
          </tr>
        ))}
      />
      {adding && <AddUser follower={follower} after={after} onClose={() => setAdding(false)} />}
      {selected && <selected.Dialog user={selected.user} after={after} onClose={() => select(null)} />}
    </>
  );
}

/** Prompts an admin on a leader to create a site user, if the group does not have one yet. */
export function GroupAdminPrompt() {
  const state = useStore();
  return groupRole(state) === 'leader' && state.session?.role === 'admin' ? <FirstGroupAdmin /> : null;
}

function FirstGroupAdmin() {
  const [users, , after] = useGet<Items<User>>('/users');
  if (!users || users.items.some((user) => user.scope === 'site' || user.hidesGroupUser)) return null;
  const title = 'Use one sign-in for all hosts';
  const add = (
    <DialogButton dialog={(close) => <AddUser groupAdmin after={after} onClose={close} />}>Add site admin</DialogButton>
  );
  return (
    <Banner label={title} tone="advice" icon="user" title={title} action={add}>
      <p>Your account works only on this host. A site admin can sign in to every linked host.</p>
    </Banner>
  );
}

interface AddProps extends Omit<Props, 'user'> {
  follower?: boolean;
  /** Whether to preselect the role and scope of a site admin. */
  groupAdmin?: boolean;
}

function AddUser({ follower, groupAdmin, after, onClose }: AddProps) {
  const [name, setName] = useState('');
  const [role, setRole] = useState(groupAdmin ? 'admin' : 'viewer');
  const [scope, setScope] = useState(groupAdmin ? 'site' : 'host');
  const [password, reason, fields] = useNewPassword();
  const action = () => post('/users', { name: name.trim(), role, scope, password }).then(after);
  return (
    <FormDialog title="Add a user" verb="Add" reason={reason} action={action} onClose={onClose}>
      <Field label="Name" value={name} onInput={setName} autofocus />
      <RoleChoice role={role} onPick={setRole} />
      <Choice
        label="Signs in on"
        value={scope}
        options={follower ? { host: SCOPES.host } : { host: SCOPES.host, site: SCOPES.site }}
        onPick={setScope}
        hint={
          follower ? 'Add site users on the leader.' : scope === 'site' && 'The first site user must be an admin.'
        }
      />
      {fields}
    </FormDialog>
  );
}

function ChangeRole({ user, after, onClose }: Props) {
  const [role, setRole] = useState(user.role);
  const action = () => call('PUT', `${path(user)}/role`, { role }).then(after);
  return (
    <FormDialog title={`Change ${user.name}’s role`} verb="Change" action={action} onClose={onClose}>
      <RoleChoice role={role} onPick={setRole} />
      <p class="hint">{user.name} will be signed out and must sign in again.</p>
    </FormDialog>
  );
}

function ResetPassword({ user, after, onClose }: Props) {
  const [password, reason, fields] = useNewPassword();
  const action = () => call('PUT', `${path(user)}/password`, { password }).then(after);
  const title = `Reset the password for ${user.name}`;
  return (
    <FormDialog title={title} verb="Reset" reason={reason} action={action} onClose={onClose}>
      {fields}
      <p class="hint">{user.name} will be signed out, and the old password will stop working.</p>
    </FormDialog>
  );
}

function RemoveUser({ user, after, onClose }: Props) {
  return (
    <Confirm title={`Remove ${user.name}?`} danger action={() => remove(path(user)).then(after)} onClose={onClose}>
      <p>
        <strong>{user.name}</strong> will be signed out and will no longer be able to sign in to{' '}
        {user.scope === 'site' ? 'any host of the site' : 'this host'}.
      </p>
      <p class="hint">API tokens that this user created remain valid.</p>
    </Confirm>
  );
}
