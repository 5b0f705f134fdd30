import { useEffect } from 'preact/hooks';
import type { ContentPage } from '../../api';
import { bytes, many, seconds } from '../../format';
import { useGet } from '../../hooks';
import { Bar, Chip } from '../../parts/Chip';
import { Icon, type IconName } from '../../parts/Icon';
import { Link } from '../../parts/Link';
import { Notice, ProblemNotice } from '../../parts/Notice';
import { offersFor } from '../../registry';
import { useStore, type State } from '../../store';
import { clearFinished, drop, pause, resume, useUploads, type Upload } from '../../uploads';

const MAX_RECOGNISED = 5; // items of one upload; a larger folder is not searched for packages

/**
 * Lists this browser's uploads and their progress: received, verified, then synced to the other hosts. A finished upload
 * offers the next action, and leaves the list when the user opens another page.
 */
export function UploadList() {
  const uploads = useUploads();
  const state = useStore();
  useEffect(() => clearFinished, []);
  if (uploads.length === 0) return null;
  return (
    <section class="card uploads" aria-labelledby="uploads-title">
      <h2 id="uploads-title">Uploads</h2>
      <ul>
        {uploads.map((upload) => (
          <Row key={upload.key} upload={upload} state={state} />
        ))}
      </ul>
    </section>
  );
}

function Row({ upload, state }: { upload: Upload; state: State }) {
  const { file, offset, key } = upload;
  const percent = file.size ? Math.floor((100 * offset) / file.size) : 100;
  return (
    <li>
      <div class="upload-line">
        <strong>{file.name}</strong>
        <span class="hint number">
          {upload.state === 'done' ? bytes(file.size) : `${bytes(offset)} of ${bytes(file.size)}`}
          {upload.state === 'sending' && upload.bytesPerSecond > 0 && (
            <>
              {' '}
              · {bytes(upload.bytesPerSecond)}/s · about{' '}
              {seconds((file.size - offset) / upload.bytesPerSecond)}
            </>
          )}
          {upload.resumed && upload.state !== 'done' && ' · resumed'}
        </span>
        <Stage upload={upload} state={state} percent={percent} />
        {upload.state === 'sending' && (
          <ActionButton icon="pause" label={`Pause ${file.name}`} action={() => pause(key)} />
        )}
        {(upload.state === 'paused' || upload.state === 'failed') && (
          <ActionButton icon="play" label={`Resume ${file.name}`} action={() => resume(key)} />
        )}
        {upload.state !== 'verifying' && upload.state !== 'cancelling' && (
          <ActionButton
            icon="cross"
            label={upload.state === 'done' ? `Clear ${file.name}` : `Cancel ${file.name}`}
            action={() => drop(key)}
          />
        )}
      </div>
      {upload.state !== 'done' && <Bar percent={percent} label={`${file.name} received`} />}
      {upload.digests.length <= MAX_RECOGNISED && upload.digests.map((digest) => <Offers key={digest} digest={digest} />)}
      {upload.noSpaceOn.length > 0 && (
        <Notice kind="warn">
          {upload.noSpaceOn.map((host) => (
            <p key={host.host}>
              {host.name} may not have enough space: up to {bytes(host.needed)} needed,{' '}
              {bytes(host.free)} free.
            </p>
          ))}
          <p class="fix">Remove content, free up disk space, or increase store.quota on that host.</p>
        </Notice>
      )}
      <ProblemNotice problem={upload.problem} />
    </li>
  );
}

function Stage({ upload, state, percent }: { upload: Upload; state: State; percent: number }) {
  switch (upload.state) {
    case 'left':
      return <Chip tone="warn" icon="warn" text="stopped: select the file again to resume" />;
    case 'waiting':
      return <Chip tone="calm" icon="clock" text="waiting" />;
    case 'sending':
      return <Chip tone="busy" icon="upload" text={`received ${percent} %`} />;
    case 'verifying':
      return <Chip tone="busy" icon="sync" text="received, verifying" />;
    case 'paused':
      return <Chip tone="calm" icon="pause" text={`paused at ${percent} %`} />;
    case 'cancelling':
      return <Chip tone="calm" icon="sync" text="cancelling" />;
    case 'failed':
      return <Chip tone="bad" icon="cross" text="stopped" />;
    default:
      return <Replicated upload={upload} state={state} />;
  }
}

/** Shows what an uploaded item is, and what to do with it. */
function Offers({ digest }: { digest: string }) {
  const state = useStore();
  const [found] = useGet<ContentPage>(`/content?search=${digest}`);
  const item = found?.items.find((one) => one.digest === digest);
  if (!item) return null;
  return (
    <>
      {item.note && <Notice kind="warn">{item.note}</Notice>}
      {offersFor(state, item).map(({ what, action, page, blocked }) => (
        <p key={page} class="upload-offer">
          <span>
            This is {what}. {blocked}
          </span>
          {!blocked && (
            <Link class="button" href={page}>
              {action} <Icon name="arrow" />
            </Link>
          )}
        </p>
      ))}
    </>
  );
}

function Replicated({ upload: { digests }, state }: { upload: Upload; state: State }) {
  // The status is known only for the first page of the catalog.
  const listed = digests.length > 0 && digests.every((digest) => state.content.items.some((one) => one.digest === digest));
  const synced = state.hosts.filter((host) =>
    digests.every((digest) => state.holdings.of(digest, host.id)?.state === 'synced'),
  ).length;
  const busy = listed && synced < state.hosts.length; // a removed item is no longer syncing
  return (
    <Chip
      tone={busy ? 'busy' : 'good'}
      icon={busy ? 'sync' : 'check'}
      text={listed ? `uploaded, synced to ${synced} of ${many(state.hosts.length, 'host')}` : 'uploaded'}
    />
  );
}

function ActionButton({ icon, label, action }: { icon: IconName; label: string; action: () => void }) {
  return (
    <button type="button" class="icon-button" aria-label={label} title={label} onClick={action}>
      <Icon name={icon} />
    </button>
  );
}
