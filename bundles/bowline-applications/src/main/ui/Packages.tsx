import {
  Button,
  bytes,
  Card,
  Chip,
  dateTime,
  Loading,
  LongTable,
  ProblemNotice,
  sentence,
  type Tone,
} from 'bowline';
import type { PackageRow as Package, Problem } from 'rest';
import { isInstalled, ROW, whyBlocked, type Context } from './context';
import { DeployDialog } from './Deploy';

const SIGNATURES: Record<Package['signature']['status'], [Tone, string]> = {
  trusted: ['accent', 'Trusted'],
  unsigned: ['calm', 'Not signed'],
  untrusted: ['warn', 'Untrusted'],
  invalid: ['bad', 'Invalid'],
};

export function PackagesCard({ page, loaded, failed }: { page: Context; loaded: boolean; failed: Problem | null }) {
  return (
    <Card title="Packages" hint="Uploaded Helm charts, and Zarf or Hauler archives, also appear here.">
      <ProblemNotice problem={failed} />
      {!loaded && !failed && <Loading text="Reading the packages" />}
      {loaded && page.packages.length === 0 && (
        <p>
          There are no packages yet. On a computer with internet access, run <code>bowline pack CHART</code> to put a
          Helm chart and its images into one file. Then upload that file here.
        </p>
      )}
      {page.packages.length > 0 && (
        <LongTable
          label="Application packages"
          columns={['Package', 'Version', 'Signature', 'Size']}
          actions
          items={page.packages}
          textOf={(one) => `${one.name} ${one.version} ${one.description}`}
          row={(one) => <Row key={`${one.id} ${one.item}`} page={page} source={one} />}
        />
      )}
    </Card>
  );
}

function Row({ page, source }: { page: Context; source: Package }) {
  const { name, version, signature } = source;
  const [tone, text] = SIGNATURES[signature.status];
  const users = page.applications.filter((one) => one.chart === name && one.version === version);
  return (
    <tr>
      <th scope="row">
        {name}
        <small>{source.description}</small>
      </th>
      <td data-label="Version">
        {version} {users.length > 0 && <small>Used by {users.map((one) => one.id).join(', ')}</small>}
      </td>
      <td data-label="Signature">
        <Chip tone={tone} text={text} />{' '}
        {signature.fix ? (
          <details class="app-details">
            <summary>What to do</summary>
            <small>{`${sentence(signature.text)} ${sentence(signature.fix)}`}</small>
          </details>
        ) : (
          signature.status !== 'unsigned' && <small>{signature.text}</small>
        )}
      </td>
      <td data-label="Size">
        {bytes(source.bytes)} <small>{`Added ${dateTime(source.addedAt)} by ${source.addedBy}`}</small>
      </td>
      <td>
        <span style={ROW}>
          <DeployButtons page={page} source={source} />
        </span>
      </td>
    </tr>
  );
}

/** The suffix sorts a release after its pre-releases. */
const sortable = (version: string) => (version.includes('-') ? version : `${version}-zz`);
const isNewer = (a: string, b: string) => sortable(a).localeCompare(sortable(b), 'en', { numeric: true }) > 0;

function DeployButtons({ page, source }: { page: Context; source: Package }) {
  const invalid = source.signature.status === 'invalid' ? sentence(source.signature.text) : null;
  const installed = page.applications.filter((one) => one.chart === source.name && isInstalled(one));
  return (
    <>
      <Button
        kind={installed.length > 0 ? 'plain' : 'primary'}
        label={`Install ${source.name} ${source.version}`}
        reason={invalid ?? page.blocked}
        onClick={() => page.open(<DeployDialog page={page} source={source} />)}
      >
        Install
      </Button>
      {installed
        .filter((one) => isNewer(source.version, one.version))
        .map((one) => (
          <Button
            kind="primary"
            label={`Upgrade ${one.id} to ${source.version}`}
            reason={invalid ?? whyBlocked(page, one)}
            onClick={() => page.open(<DeployDialog page={page} source={source} application={one} />)}
          >
            Upgrade {one.id}
          </Button>
        ))}
    </>
  );
}
