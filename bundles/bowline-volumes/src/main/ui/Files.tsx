import { Button, bytes, dateTime, Dialog, Loading, ProblemNotice, Table, url, useGet, useState } from 'bowline';
import type { SnapshotFile, SnapshotFilesListing as Listing, SnapshotRow } from 'rest';

/** Browses a snapshot, and downloads single files. It does not poll, because each request is audited. */
export function FilesDialog({ snapshot, onClose }: { snapshot: SnapshotRow; onClose: () => void }) {
  const [{ path, after }, setPage] = useState({ path: '', after: '' });
  const base = `/snapshot-files/${snapshot.claim}/${snapshot.name}`;
  const query = `path=${encodeURIComponent(path)}&after=${encodeURIComponent(after)}`;
  const [listing, failed] = useGet<Listing>(`${base}?${query}`);
  const files = listing ? listing.items : [];
  const open = (directory: string) => setPage({ path: directory, after: '' });
  const actions = (
    <>
      <Button reason={path ? null : 'This is the root directory.'} onClick={() => open(path.replace(/\/[^/]*$/, ''))}>
        Up
      </Button>
      {after && <Button onClick={() => open(path)}>First page</Button>}
      {listing?.more && (
        <Button onClick={() => setPage({ path, after: files[files.length - 1].name })}>Next page</Button>
      )}
      <Button onClick={onClose}>Close</Button>
    </>
  );
  return (
    <Dialog title={`Files of ${snapshot.claim}`} wide actions={actions} onClose={onClose}>
      <p>
        <code>{path || '/'}</code> as of {dateTime(snapshot.time)}. Your access is recorded in the audit log.
      </p>
      <ProblemNotice problem={failed} />
      {!listing && !failed && <Loading text="Reading the snapshot" />}
      {listing && files.length === 0 && <p>The directory is empty.</p>}
      {files.length > 0 && (
        <Table label="Files" columns={['Name', 'Size', 'Modified']} actions>
          {files.map((file) => (
            <FileRow key={file.name} file={file} base={base} path={`${path}/${file.name}`} open={open} />
          ))}
        </Table>
      )}
    </Dialog>
  );
}

interface RowProps {
  file: SnapshotFile;
  base: string;
  path: string;
  open: (directory: string) => void;
}

function FileRow({ file, base, path, open }: RowProps) {
  const content = url(`${base}/content?path=${encodeURIComponent(path)}`);
  return (
    <tr>
      <th scope="row">
        {file.name}
        {file.target && <small>Link to {file.target}</small>}
      </th>
      <td class="number" data-label="Size">{file.type === 'file' && bytes(file.bytes)}</td>
      <td class="number" data-label="Modified">{dateTime(file.modified)}</td>
      <td class="end">
        {file.type === 'directory' && (
          <Button label={`Open ${file.name}`} onClick={() => open(path)}>
            Open
          </Button>
        )}
        {file.type === 'file' && (
          <a class="button plain" href={content} download={file.name} aria-label={`Download ${file.name}`}>
            Download
          </a>
        )}
      </td>
    </tr>
  );
}
