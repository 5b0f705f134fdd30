import type { ComponentChildren } from 'preact';
import { useState } from 'preact/hooks';
import type { Session } from '../../api';
import { call } from '../../http';
import { enter } from '../../live';
import { Field } from '../../parts/Field';
import { FormDialog } from './parts';

/** A password that is typed twice: its value, why it cannot be used yet, and its two fields. */
export function useNewPassword(): [string, string | null, ComponentChildren] {
  const [password, setPassword] = useState('');
  const [again, setAgain] = useState('');
  const fields = (
    <>
      <Field
        label="New password"
        type="password"
        value={password}
        onInput={setPassword}
        autocomplete="new-password"
        hint="Four unrelated words, or at least 12 random characters."
      />
      <Field
        label="New password again"
        type="password"
        value={again}
        onInput={setAgain}
        autocomplete="new-password"
      />
    </>
  );
  return [password, password === again ? null : 'The two passwords differ.', fields];
}

/** Whoever is signed in changes their own password. */
export function ChangePassword({ onClose }: { onClose: () => void }) {
  const [oldPassword, setOldPassword] = useState('');
  const [password, reason, fields] = useNewPassword();
  const action = () => call<Session>('PUT', '/session/password', { oldPassword, password }).then(enter);
  return (
    <FormDialog title="Change your password" verb="Change" reason={reason} action={action} onClose={onClose}>
      <Field
        label="Old password"
        type="password"
        value={oldPassword}
        onInput={setOldPassword}
        autocomplete="current-password"
        autofocus
      />
      {fields}
      <p class="hint">You stay signed in here. Your other sessions end.</p>
    </FormDialog>
  );
}
