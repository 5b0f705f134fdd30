import { useState } from 'preact/hooks';
import type { ServedCertificate } from '../../api';
import { dateTime } from '../../format';
import { usePolled } from '../../hooks';
import { call, remove } from '../../http';
import { Button } from '../../parts/Button';
import { Card } from '../../parts/Card';
import { Confirm } from '../../parts/Dialog';
import { Fact } from '../../parts/Fact';
import { Field } from '../../parts/Field';
import { Notice, ProblemNotice } from '../../parts/Notice';
import { FormDialog } from './parts';

const WARN_MS = 30 * 86_400_000;

/** The certificate with which this host serves this page. */
export function Certificate() {
  const [served, failed, after] = usePolled<ServedCertificate>('/certificate');
  const [asked, ask] = useState<'install' | 'remove' | null>(null);
  const reason = served?.inFiles ? 'It comes from the files in etc/tls on this host.' : null;
  const hint = served?.ofSite
    ? 'This host serves the site’s certificate.'
    : 'Browsers warn until the site’s own certificate is installed.';
  const actions = (
    <>
      {served?.ofSite && (
        <Button reason={reason} onClick={() => ask('remove')}>
          Remove certificate
        </Button>
      )}
      <Button icon="shield" reason={reason} onClick={() => ask('install')}>
        Install certificate
      </Button>
    </>
  );
  return (
    <Card title="Certificate" hint={hint} actions={actions}>
      <ProblemNotice problem={failed ?? served?.problem ?? null} />
      {served && <Facts served={served} />}
      {asked === 'install' && <Install after={after} onClose={() => ask(null)} />}
      {asked === 'remove' && (
        <Confirm
          title="Remove the site’s certificate?"
          danger
          action={() => remove('/certificate').then(after)}
          onClose={() => ask(null)}
        >
          <p>This host serves the self-signed certificate of its own key again, and browsers warn.</p>
          <p class="hint">A name that only the certificate had stops working; use an address then.</p>
        </Confirm>
      )}
    </Card>
  );
}

function Facts({ served }: { served: ServedCertificate }) {
  // By the browser's clock: that is the one which decides.
  const left = Date.parse(served.expiresAt) - Date.now();
  return (
    <>
      {left < WARN_MS && <Notice kind="warn">It {left < 0 ? 'has expired' : 'expires soon'}. Install a new one.</Notice>}
      <dl class="facts">
        {served.ofSite && (
          <>
            <Fact name="Names">{served.names.join(', ')}</Fact>
            <Fact name="Expires">{dateTime(served.expiresAt)}</Fact>
          </>
        )}
        <Fact name="Issuer">{served.ofSite ? served.issuer : 'This host itself'}</Fact>
        <Fact name="SHA-256">
          <code>{served.sha256}</code>
        </Fact>
      </dl>
    </>
  );
}

function Install({ after, onClose }: { after: () => Promise<void>; onClose: () => void }) {
  const [chain, setChain] = useState('');
  const [key, setKey] = useState('');
  const action = () => call('PUT', '/certificate', { pem: `${chain}\n${key}` }).then(after);
  return (
    <FormDialog title="Install a certificate" verb="Install" action={action} onClose={onClose}>
      <Field rows={5} label="Certificate, then those that signed it" value={chain} onInput={setChain} />
      <Field rows={5} label="Private key" value={key} onInput={setKey} />
      <p class="hint">Paste both as PEM. Nobody is signed out, and the key is never shown again.</p>
    </FormDialog>
  );
}
