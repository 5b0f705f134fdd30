import { useState } from 'preact/hooks';
import type { Session } from '../api';
import { useAction } from '../hooks';
import { post } from '../http';
import { enter } from '../live';
import { Button } from '../parts/Button';
import { Field } from '../parts/Field';
import { ProblemNotice } from '../parts/Notice';
import { EntryPage } from './EntryPage';

export function SignIn() {
  const [name, setName] = useState('');
  const [password, setPassword] = useState('');
  const [busy, failed, signIn] = useAction(() => post<Session>('/session', { name, password }).then(enter));
  const submit = (event: Event) => {
    event.preventDefault();
    if (!busy) signIn();
  };
  return (
    <EntryPage title="Sign in">
      <form onSubmit={submit}>
        <Field label="Name" value={name} onInput={setName} autocomplete="username" autofocus />
        <Field
          label="Password"
          type="password"
          value={password}
          onInput={setPassword}
          autocomplete="current-password"
        />
        <ProblemNotice problem={failed} />
        <Button kind="primary" submit busy={busy} onClick={() => {}}>
          Sign in
        </Button>
      </form>
      <p class="hint">
        On a linked host, you can also use a site account, which works on all hosts. To create one, open the
        leader’s Overview and click <b>Add site admin</b>.
      </p>
    </EntryPage>
  );
}
