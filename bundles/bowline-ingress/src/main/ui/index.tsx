import {
  Card,
  Chip,
  Confirm,
  dateTime,
  DialogButton,
  Field,
  Icon,
  isKubernetes,
  Link,
  LongTable,
  Notice,
  post,
  ProblemNotice,
  remove,
  sentence,
  Table,
  url,
  useAgent,
  usePolled,
  useQuery,
  useQuorum,
  useRole,
  useState,
  useTopic,
  type Extension,
} from 'bowline';
import type { Certificate, ClusterView, IngressStatus, IngressStatusHost as Host } from 'rest';

const CERTIFICATES = '/ingress/certificates';

const SOURCES: Record<Host['certificate'], string> = {
  'site-ca': 'From the site’s CA',
  installed: 'Installed',
  application: 'From the application',
  pending: 'Being issued',
  none: 'None',
};

function useCannotChange() {
  const noQuorum = useQuorum();
  return useRole('deployer') ?? noQuorum;
}

function IngressCard() {
  const cluster = useTopic<ClusterView>('cluster')?.cluster;
  const { host } = useAgent();
  const role = cluster?.nodes.find((node) => node.host === host?.id)?.role;
  const running = isKubernetes(cluster) && cluster?.state !== 'forming' && cluster?.state !== 'deleting';
  const application = useQuery('name'); // the names belong to the site, so one application's page omits them
  return running && role === 'control-plane' && !application ? <Names /> : null;
}

function Names() {
  const [status, failed, reload] = usePolled<IngressStatus>('/ingress');
  const reason = useCannotChange();
  const install = (pem: string) => post(CERTIFICATES, { pem }).then(reload);
  const actions = (
    <>
      <a class="button" href={url('/ingress/ca')} download="site-ca.crt">
        <Icon name="download" />
        Download the site’s CA
      </a>
      <DialogButton icon="key" reason={reason} dialog={(close) => <InstallDialog install={install} onClose={close} />}>
        Install a certificate
      </DialogButton>
    </>
  );
  return (
    <Card title="Names and HTTPS" hint="Browsers that trust the site’s CA open the applications without a warning." actions={actions}>
      {failed?.status === 503 ? (
        <p class="hint">The names cannot be listed while the Kubernetes API is unavailable.</p>
      ) : (
        <ProblemNotice problem={failed} />
      )}
      {status && !failed && <Details status={status} reload={reload} />}
    </Card>
  );
}

function Details({ status, reload }: { status: IngressStatus; reload: () => Promise<unknown> }) {
  const { enabled, domain, addresses, nameServers, starting, problems, hosts, certificates } = status;
  return (
    <>
      {starting && <Notice kind="info">Traefik is starting, so the names do not open yet.</Notice>}
      {problems.map(({ detail, fix }) => (
        <Notice key={detail} kind="warn">
          {sentence(detail)} {fix}
        </Notice>
      ))}
      <p>
        {enabled ? <>The site’s domain is <b>{domain}</b>. </> : 'Ingress is switched off. '}
        {nameServers.length > 0 && `${nameServers.join(', ')} answers DNS queries for it. `}
        {nameServers.length === 0 && addresses.length > 0 && `Point its names to ${addresses.join(', ')} in your DNS. `}
        <Link href="/config?setting=bowline.ingress">Change this under Ingress on the Configuration page.</Link>
      </p>
      {hosts.length > 0 && (
        <LongTable
          label="Host names"
          columns={['Name', 'Ingress', 'Certificate', 'Expires']}
          items={hosts}
          textOf={(host) => `${host.name} ${host.ingress}`}
          row={(host) => <HostRow key={host.name} host={host} address={addresses[0]} />}
        />
      )}
      {certificates.length > 0 && (
        <Table label="Installed certificates" columns={['Installed certificate', 'Expires']} actions>
          {certificates.map((one) => (
            <CertificateRow key={one.id} certificate={one} discard={() => remove(`${CERTIFICATES}/${one.id}`).then(reload)} />
          ))}
        </Table>
      )}
    </>
  );
}

function HostRow({ host, address }: { host: Host; address: string | undefined }) {
  const { name, ingress, certificate, expires, atAddress } = host;
  const scheme = certificate === 'none' ? 'http' : 'https';
  return (
    <tr>
      <th scope="row">
        {name.startsWith('*') ? name : <External href={`${scheme}://${name}/`} text={name} />}
        {atAddress && address && (
          <span class="hint">
            {' '}
            or <External href={`http://${address}/`} text={address} />
          </span>
        )}
      </th>
      <td data-label="Ingress">{ingress}</td>
      <td data-label="Certificate">
        {certificate === 'none' ? <Chip tone="warn" text="None" /> : SOURCES[certificate]}
      </td>
      <td data-label="Expires">{expires && dateTime(expires)}</td>
    </tr>
  );
}

const External = ({ href, text }: { href: string; text: string }) => (
  <a href={href} target="_blank" rel="noreferrer">
    {text}
  </a>
);

function CertificateRow({ certificate, discard }: { certificate: Certificate; discard: () => Promise<unknown> }) {
  const names = certificate.hosts.join(', ');
  const dialog = (close: () => void) => (
    <Confirm title={`Remove the certificate for ${names}?`} danger action={discard} onClose={close}>
      <p>Names in the site’s domain get a certificate from the site’s CA instead.</p>
    </Confirm>
  );
  return (
    <tr>
      <th scope="row">{names}</th>
      <td data-label="Expires">{dateTime(certificate.notAfter)}</td>
      <td class="end">
        <DialogButton label={`Remove the certificate for ${names}`} reason={useCannotChange()} dialog={dialog}>
          Remove
        </DialogButton>
      </td>
    </tr>
  );
}

function InstallDialog({ install, onClose }: { install: (pem: string) => Promise<unknown>; onClose: () => void }) {
  const [chain, setChain] = useState('');
  const [key, setKey] = useState('');
  return (
    <Confirm
      title="Install a certificate"
      reason={chain.trim() && key.trim() ? null : 'Paste the certificate and its key in PEM format.'}
      action={() => install(`${chain}\n${key}`)}
      onClose={onClose}
    >
      <p>Applications use it for the host names that it contains. Bowline does not renew it.</p>
      <Field rows={5} label="Certificate chain (server certificate first)" value={chain} onInput={setChain} />
      <Field rows={5} label="Private key" value={key} onInput={setKey} />
    </Confirm>
  );
}

const HELP = {
  doc: 'ingress',
  commands: {
    'ingress:status': 'Show the host names and their certificates',
    'ingress:certificate --ca': 'Print the certificate of the site’s CA',
    'ingress:certificate @FILE': 'Install your own certificate',
  },
};

export default {
  cards: [{ page: '/applications', component: IngressCard, help: HELP }],
  auditTitles: {
    'ingress.certificate-add': 'Certificate for applications installed',
    'ingress.certificate-remove': 'Certificate for applications removed',
  },
} satisfies Extension;
