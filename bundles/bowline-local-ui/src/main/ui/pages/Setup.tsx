import { useEffect, useState } from 'preact/hooks';
import type { Session } from '../api';
import { useAction } from '../hooks';
import { post } from '../http';
import { enter } from '../live';
import { Button } from '../parts/Button';
import { Field } from '../parts/Field';
import { ProblemNotice } from '../parts/Notice';
import { write } from '../store';
import { EntryPage } from './EntryPage';

/** First-run setup: the user who enters the setup code becomes the first admin. */
export function Setup() {
  const [code, setCode] = useState('');
  const [name, setName] = useState('admin');
  const [password, setPassword] = useState('');
  const [confirmation, setConfirmation] = useState('');
  const [touched, setTouched] = useState(false);
  const differs = (touched || confirmation !== '') && confirmation !== password;
  const [busy, failed, create] = useAction(async () => {
    await post('/setup', { code: code.trim(), name: name.trim(), password });
    await post<Session>('/session', { name: name.trim(), password }).then(enter);
  });
  // Setup is already complete: either someone else finished it, or the response to an earlier attempt was lost.
  useEffect(() => void (failed?.type.endsWith('setup-done') && write({ phase: 'sign-in' })), [failed]);
  const submit = (event: Event) => {
    event.preventDefault();
    if (confirmation !== password) setTouched(true);
    else if (!busy) create();
  };
  return (
    <EntryPage title="Set up this host">
      <p class="hint">This host has no users yet. Create its first admin.</p>
      <form onSubmit={submit}>
        <Field
          label="Setup code"
          value={code}
          onInput={setCode}
          autocomplete="one-time-code"
          autofocus
          hint={
            <>
              To see the code, run <code>bowline</code> as root on the host. It is also in{' '}
              <code>data/ui/setup-code</code> in the agent’s base directory.
            </>
          }
        />
        <Field label="Name" value={name} onInput={setName} autocomplete="username" />
        <Field
          label="Password"
          type="password"
          value={password}
          onInput={setPassword}
          autocomplete="new-password"
          hint="Use four unrelated words, or at least 12 random characters."
        />
        <Field
          label="Confirm password"
          type="password"
          value={confirmation}
          onInput={setConfirmation}
          autocomplete="new-password"
        />
        <ProblemNotice problem={failed} />
        <Button
          kind="primary"
          submit
          busy={busy}
          reason={differs ? 'The passwords do not match.' : null}
          reasonAs="note"
          onClick={() => {}}
        >
          Create admin
        </Button>
      </form>
      <p class="hint">
        Joining a group that already has site users? Skip this form and run <code>bowline link:join</code> on this
        host. Then reload this page and use your site account, which works on all hosts.
      </p>
    </EntryPage>
  );
}
