import {
  Button,
  Chip,
  Confirm,
  Copy,
  dateTime,
  Dialog,
  DialogButton,
  Field,
  many,
  Notice,
  post,
  ProblemNotice,
  remove,
  Table,
  useAction,
  useAgent,
  usePolled,
  useRole,
  useState,
  type Extension,
  type Items,
  type Tone,
} from 'bowline';
import type { JoinTokensCreated as NewJoinToken, JoinTokensRow as JoinToken } from 'rest';

const STATES: Record<JoinToken['state'], [Tone, string]> = {
  valid: ['good', 'Valid'],
  'used-up': ['calm', 'Used up'],
  expired: ['calm', 'Expired'],
  revoked: ['warn', 'Revoked (a host was stolen)'],
  'not-yet-valid': ['warn', 'Not yet valid (check this host’s clock)'],
};

/** Opens the list of join tokens, which link new hosts automatically. */
function JoinTokensButton() {
  const reason = useRole('admin');
  if (useAgent().groupRole !== 'leader') return null;
  return (
    <DialogButton icon="key" reason={reason} dialog={(close) => <JoinTokensDialog onClose={close} />}>
      Join tokens
    </DialogButton>
  );
}

function JoinTokensDialog({ onClose }: { onClose: () => void }) {
  const [found, failed, read] = usePolled<Items<JoinToken>>('/join-tokens');
  const [created, setCreated] = useState<NewJoinToken | null>(null);
  const [revoking, setRevoking] = useState<string | null>(null);
  const show = (token: NewJoinToken) => {
    setCreated(token);
    void read();
  };
  const revoke = async () => {
    await remove(`/join-tokens/${revoking}`);
    if (created?.name === revoking) setCreated(null);
    await read();
  };
  return (
    <>
      <Dialog wide title="Join tokens" onClose={onClose}>
        <p>
          A new host with a join token in its <code>bowline.yaml</code> is linked automatically when
          it starts. Anyone who has the token can add a host to this group.
        </p>
        <ProblemNotice problem={failed} />
        {found && <TokenTable tokens={found.items} onRevoke={setRevoking} />}
        {created ? <Created token={created} /> : <CreateForm onCreated={show} />}
      </Dialog>
      {revoking && (
        <Confirm
          title={`Revoke ${revoking}?`}
          danger
          action={revoke}
          onClose={() => setRevoking(null)}
        >
          <p>The token can no longer be used. Hosts that were linked with it stay linked.</p>
        </Confirm>
      )}
    </>
  );
}

function TokenTable(props: { tokens: JoinToken[]; onRevoke: (name: string) => void }) {
  if (props.tokens.length === 0) return null;
  return (
    <Table
      label="Join tokens in this site"
      columns={['Name', 'State', 'Uses left', 'Expires']}
      actions
    >
      {props.tokens.map((token) => (
        <tr key={token.name}>
          <th scope="row">{token.name}</th>
          <td>
            <Chip tone={STATES[token.state][0]} text={STATES[token.state][1]} />
          </td>
          <td data-label="Uses left">
            {token.usesLeft} of {token.uses}
          </td>
          <td data-label="Expires">{dateTime(token.expiresAt)}</td>
          <td>
            <Button label={`Revoke ${token.name}`} onClick={() => props.onRevoke(token.name)}>
              Revoke
            </Button>
          </td>
        </tr>
      ))}
    </Table>
  );
}

function CreateForm({ onCreated }: { onCreated: (token: NewJoinToken) => void }) {
  const [name, setName] = useState('');
  const [hours, setHours] = useState('24');
  const [uses, setUses] = useState('1');
  const request = { name, hours: Number(hours), uses: Number(uses) };
  const [busy, failed, create] = useAction(() => post<NewJoinToken>('/join-tokens', request).then(onCreated));
  const filled = name !== '' && [hours, uses].every((text) => /^\d{1,6}$/.test(text));
  return (
    <form
      class="fields"
      onSubmit={(event) => {
        event.preventDefault();
        create();
      }}
    >
      <h3>New join token</h3>
      <Field label="Name" value={name} onInput={setName} hint="For example, rack-7." />
      <Field label="Valid for (hours)" value={hours} onInput={setHours} />
      <Field label="Number of hosts" value={uses} onInput={setUses} />
      <ProblemNotice problem={failed} />
      <Button
        submit
        kind="primary"
        busy={busy}
        reason={filled ? null : 'Enter a name, a number of hours and a number of hosts.'}
        reasonAs="note"
        onClick={create}
      >
        Create
      </Button>
    </form>
  );
}

function Created({ token }: { token: NewJoinToken }) {
  return (
    <>
      <Notice kind="good">
        <strong>
          {token.name} can link {many(token.uses, 'host')}
        </strong>
        <p>
          Add these lines to <code>bowline.yaml</code> on each new host. The secret will not be
          shown again.
        </p>
      </Notice>
      <pre class="output">{token.yaml}</pre>
      <Copy text={token.yaml} kind="primary" label="Copy the lines" />
    </>
  );
}

const HELP = {
  doc: 'join-tokens',
  commands: { 'join-token:create NAME': 'Create a token that links new hosts automatically' },
};

export default {
  buttons: [{ page: '/hosts', order: 10, component: JoinTokensButton, help: HELP }],
  auditTitles: {
    'link.join-token-create': 'Join token created',
    'link.join-token-revoke': 'Join token revoked',
  },
} satisfies Extension;
