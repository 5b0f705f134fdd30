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

/** First run: who holds the setup code becomes the first admin. */
export function Setup() {
  const [code, setCode] = useState('');
  const [name, setName] = useState('admin');
  const [password, setPassword] = useState('');
  const [again, setAgain] = useState('');
  const [touched, setTouched] = useState(false);
  const differs = (touched || again !== '') && again !== password;
  const [busy, failed, create] = useAction(async () => {
    await post('/setup', { code: code.trim(), name: name.trim(), password });
    await post<Session>('/session', { name: name.trim(), password }).then(enter);
  });
  // Somebody else was faster, or the answer to this page was lost.
  useEffect(() => void (failed?.type.endsWith('setup-done') && write({ phase: 'sign-in' })), [failed]);
  const submit = (event: Event) => {
    event.preventDefault();
    if (again !== password) setTouched(true);
    else if (!busy) create();
  };
  return (
    <EntryPage title="Set up this host">
      <p class="hint">Nobody can sign in yet. Make the first admin of this host.</p>
      <form onSubmit={submit}>
        <Field
          label="Setup code"
          value={code}
          onInput={setCode}
          autocomplete="one-time-code"
          autofocus
          hint={
            <>
              It stands on the host’s console, in the agent’s log and in{' '}
              <code>data/ui/setup-code</code>.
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
          hint="Four unrelated words, or at least 12 random characters."
        />
        <Field
          label="Password again"
          type="password"
          value={again}
          onInput={setAgain}
          autocomplete="new-password"
        />
        <ProblemNotice problem={failed} />
        <Button
          kind="primary"
          submit
          busy={busy}
          reason={differs ? 'The two passwords differ.' : null}
          reasonAs="note"
          onClick={() => {}}
        >
          Create admin
        </Button>
      </form>
    </EntryPage>
  );
}
