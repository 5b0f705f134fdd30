import type { ComponentChildren } from 'preact';
import { useState } from 'preact/hooks';
import type { Session } from '../../api';
import { call } from '../../http';
import { enter } from '../../live';
import { Field } from '../../parts/Field';
import { FormDialog } from './parts';

/**
 * A hook for entering and confirming a new password. Returns the password, a validation message (null if the input is
 * valid), and the two input fields.
 */
export function useNewPassword(): [string, string | null, ComponentChildren] {
  const [password, setPassword] = useState('');
  const [confirmation, setConfirmation] = useState('');
  const fields = (
    <>
      <Field
        label="New password"
        type="password"
        value={password}
        onInput={setPassword}
        autocomplete="new-password"
        hint="Use four unrelated words, or at least 12 random characters."
      />
      <Field
        label="Confirm new password"
        type="password"
        value={confirmation}
        onInput={setConfirmation}
        autocomplete="new-password"
      />
    </>
  );
  return [password, password === confirmation ? null : 'The passwords do not match.', fields];
}

/** Lets the signed-in user change their own password. */
export function ChangePassword({ onClose }: { onClose: () => void }) {
  const [oldPassword, setOldPassword] = useState('');
  const [password, reason, fields] = useNewPassword();
  const action = () => call<Session>('PUT', '/session/password', { oldPassword, password }).then(enter);
  return (
    <FormDialog title="Change your password" verb="Change" reason={reason} action={action} onClose={onClose}>
      <Field
        label="Current password"
        type="password"
        value={oldPassword}
        onInput={setOldPassword}
        autocomplete="current-password"
        autofocus
      />
      {fields}
      <p class="hint">You will be signed out of all other sessions.</p>
    </FormDialog>
  );
}
