import {
  Bar,
  Button,
  bytes,
  Card,
  Chip,
  dateTime,
  Dialog,
  Link,
  Loading,
  Notice,
  ProblemNotice,
  sentence,
  Table,
  upload,
  useAction,
  useEffect,
  useRef,
  useState,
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
  const hint = (
    <>
      Helm charts and Zarf or Hauler archives from the <Link href="/content">Content page</Link> also appear here.
    </>
  );
  return (
    <Card title="Packages" hint={hint}>
      <ProblemNotice problem={failed} />
      {!loaded && !failed && <Loading text="Reading the packages" />}
      {loaded && page.packages.length === 0 && (
        <p>
          There are no packages yet. On a computer with internet access, run <code>bowline pack CHART</code> to put a
          Helm chart and its images into one file. Then upload that file here.
        </p>
      )}
      {page.packages.length > 0 && (
        <Table label="Application packages" columns={['Package', 'Version', 'Signature', 'Size']} actions>
          {page.packages.map((one) => {
            const [tone, text] = SIGNATURES[one.signature.status];
            const users = page.applications.filter((app) => app.chart === one.name && app.version === one.version);
            return (
              <tr key={`${one.id} ${one.item}`}>
                <th scope="row">
                  {one.name}
                  <small>{one.description}</small>
                </th>
                <td data-label="Version">
                  {one.version} {users.length > 0 && <small>Used by {users.map((app) => app.id).join(', ')}</small>}
                </td>
                <td data-label="Signature">
                  <Chip tone={tone} text={text} />{' '}
                  {one.signature.status !== 'unsigned' && <small>{one.signature.text}</small>}
                  {one.signature.fix && <small>{sentence(one.signature.fix)}</small>}
                </td>
                <td data-label="Size">
                  {bytes(one.bytes)} <small>{`Added ${dateTime(one.addedAt)} by ${one.addedBy}`}</small>
                </td>
                <td>
                  <span style={ROW}>
                    <DeployButtons page={page} source={one} newerOnly />
                  </span>
                </td>
              </tr>
            );
          })}
        </Table>
      )}
    </Card>
  );
}

/** The suffix sorts a release after its pre-releases. */
const sortable = (version: string) => (version.includes('-') ? version : `${version}-zz`);
const isNewer = (a: string, b: string) => sortable(a).localeCompare(sortable(b), 'en', { numeric: true }) > 0;

function DeployButtons({ page, source, newerOnly }: { page: Context; source: Package; newerOnly?: boolean }) {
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
        .filter((one) => !newerOnly || isNewer(source.version, one.version))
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

/** Returns the package that the files make up, or a message that explains why they do not. */
function assemble(files: File[]): Blob | string {
  const parts = files.map((file) => /^(.+)\.part\d+of(\d+)$/.exec(file.name));
  const first = parts[0];
  if (files.length === 1 && !first) return files[0];
  if (!first || parts.some((part) => part?.[1] !== first[1] || part[2] !== first[2])) {
    return 'Select one package, or all the parts of one package.';
  }
  const count = Number(first[2]);
  const sorted: File[] = [];
  for (let number = 1; number <= count; number++) {
    const part = files.find((file) => Number(/(\d+)of\d+$/.exec(file.name)?.[1]) === number);
    if (!part) return `${first[1]}.part${number}of${count} is missing. Select all ${count} parts together.`;
    sorted.push(part);
  }
  return new Blob(sorted);
}

export function UploadButton({ page, reason }: { page: Context; reason: string | null }) {
  const input = useRef<HTMLInputElement>(null);
  const [files, setFiles] = useState<File[]>([]);
  const close = () => setFiles([]);
  const open: Context['open'] = (dialog) => {
    close();
    page.open(dialog);
  };
  const selected = ({ currentTarget }: { currentTarget: HTMLInputElement }) => {
    setFiles(Array.from(currentTarget.files ?? []));
    currentTarget.value = '';
  };
  return (
    <>
      <input ref={input} type="file" multiple hidden onChange={selected} />
      <Button kind="primary" icon="upload" reason={reason} onClick={() => input.current?.click()}>
        Upload package
      </Button>
      {files.length > 0 && <UploadDialog page={{ ...page, open }} files={files} onClose={close} />}
    </>
  );
}

function UploadDialog({ page, files, onClose }: { page: Context; files: File[]; onClose: () => void }) {
  const [file] = useState(() => assemble(files));
  const [stop] = useState(() => new AbortController());
  const [sent, setSent] = useState(0);
  const [added, setAdded] = useState<Package | null>(null);
  const [busy, failed, begin] = useAction(async () => {
    if (typeof file === 'string') return;
    const row = await upload<Package>('/application-packages', file, setSent, stop.signal);
    await page.reload();
    setAdded(row);
  });
  useEffect(begin, []);
  const close = () => {
    stop.abort();
    onClose();
  };
  const size = typeof file === 'string' ? 0 : file.size;
  const actions = (
    <>
      <Button onClick={close}>{busy && sent < size ? 'Cancel' : 'Close'}</Button>
      {added && <DeployButtons page={page} source={added} />}
    </>
  );
  return (
    <Dialog title="Upload package" onClose={close} actions={actions}>
      {typeof file === 'string' && <Notice kind="bad">{file}</Notice>}
      {busy && size > 0 && <Bar percent={Math.floor((100 * sent) / size)} label="Upload progress" />}
      {busy && <Loading text={sent < size ? `Sent ${bytes(sent)} of ${bytes(size)}` : 'Verifying the package'} />}
      <ProblemNotice problem={failed} />
      {added && (
        <Notice kind="good">
          <strong>
            Added {added.name} {added.version}
          </strong>
          <p>{sentence(added.signature.text)}</p>
          {added.signature.fix && <p class="fix">{sentence(added.signature.fix)}</p>}
        </Notice>
      )}
    </Dialog>
  );
}
