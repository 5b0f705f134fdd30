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

/** Shows and replaces this host's HTTPS certificate. */
export function Certificate() {
  const [served, failed, after] = usePolled<ServedCertificate>('/certificate');
  const [selected, select] = useState<'install' | 'remove' | null>(null);
  const reason = served?.inFiles ? 'The certificate is managed through the files in etc/tls on this host.' : null;
  const hint = served?.ofSite
    ? 'This host uses your site’s certificate.'
    : 'Browsers show a warning until you install your site’s certificate.';
  const actions = (
    <>
      {served?.ofSite && (
        <Button reason={reason} onClick={() => select('remove')}>
          Remove certificate
        </Button>
      )}
      <Button icon="shield" reason={reason} onClick={() => select('install')}>
        Install certificate
      </Button>
    </>
  );
  return (
    <Card title="Certificate" hint={hint} actions={actions}>
      <ProblemNotice problem={failed ?? served?.problem ?? null} />
      {served && <Facts served={served} />}
      {selected === 'install' && <Install after={after} onClose={() => select(null)} />}
      {selected === 'remove' && (
        <Confirm
          title="Remove the site’s certificate?"
          danger
          action={() => remove('/certificate').then(after)}
          onClose={() => select(null)}
        >
          <p>This host will use its self-signed certificate again, and browsers will show a warning.</p>
          <p class="hint">Host names listed only in this certificate will stop working. Use an IP address instead.</p>
        </Confirm>
      )}
    </Card>
  );
}

function Facts({ served }: { served: ServedCertificate }) {
  // Use the browser's clock, because it is the browser that validates the certificate.
  const left = Date.parse(served.expiresAt) - Date.now();
  return (
    <>
      {left < WARN_MS && (
        <Notice kind="warn">The certificate {left < 0 ? 'has expired' : 'expires soon'}. Install a new one.</Notice>
      )}
      <dl class="facts">
        {served.ofSite && (
          <>
            <Fact name="Names">{served.names.join(', ')}</Fact>
            <Fact name="Expires">{dateTime(served.expiresAt)}</Fact>
          </>
        )}
        <Fact name="Issuer">{served.ofSite ? served.issuer : 'Self-signed'}</Fact>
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
      <Field rows={5} label="Certificate chain (server certificate first)" value={chain} onInput={setChain} />
      <Field rows={5} label="Private key" value={key} onInput={setKey} />
      <p class="hint">Both must be in PEM format. Users stay signed in. The key will not be shown again.</p>
    </FormDialog>
  );
}
