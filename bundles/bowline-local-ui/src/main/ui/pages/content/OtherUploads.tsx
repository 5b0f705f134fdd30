import { useMemo, useState } from 'preact/hooks';
import type { OpenUpload } from '../../api';
import { bytes } from '../../format';
import { usePolled } from '../../hooks';
import { remove } from '../../http';
import { Chip } from '../../parts/Chip';
import { Confirm } from '../../parts/Dialog';
import { Icon } from '../../parts/Icon';
import { useStore } from '../../store';
import { isOwn } from '../../uploads';

/** Lists other clients' unfinished uploads to this host. An admin can discard them. */
export function OtherUploads() {
  return useStore().session?.role === 'admin' ? <UploadList /> : null;
}

function UploadList() {
  const [found, failed, load] = usePolled<{ items: OpenUpload[] }>('/uploads');
  const [dropped, drop] = useState<OpenUpload | null>(null);
  // Filter when the response arrives, because this browser's upload may have finished by a later render.
  const others = useMemo(() => found?.items.filter(({ id }) => !isOwn(id)) ?? [], [found]);
  const uploads = failed ? [] : others; // the top bar already reports an unreachable agent
  if (uploads.length === 0 && !dropped) return null;
  return (
    <section class="card uploads" aria-labelledby="other-uploads-title">
      <h2 id="other-uploads-title">Uploads from other clients</h2>
      <ul>
        {uploads.map((upload) => (
          <li key={upload.id}>
            <div class="upload-line">
              <strong>{upload.name}</strong>
              <span class="hint number">
                {bytes(upload.offset + (upload.sending ?? 0))}
                {upload.length !== null && ` of ${bytes(upload.length)}`} · by {upload.by}
              </span>
              {upload.sending === null ? (
                <Chip tone="calm" icon="pause" text="stopped" />
              ) : (
                <Chip tone="busy" icon="upload" text="sending" />
              )}
              <button
                type="button"
                class="icon-button"
                aria-label={`Discard ${upload.name}`}
                title={`Discard ${upload.name}`}
                onClick={() => drop(upload)}
              >
                <Icon name="cross" />
              </button>
            </div>
          </li>
        ))}
      </ul>
      {uploads.some(({ sending }) => sending === null) && (
        <p class="hint">
          To resume a stopped upload, select the file again in the browser that sent it. With{' '}
          <code>curl</code>, send the file again.
        </p>
      )}
      {dropped && (
        <Confirm
          title={`Discard ${dropped.name}?`}
          danger
          action={() => remove(`/uploads/${dropped.id}`).then(load)}
          onClose={() => drop(null)}
        >
          <p>
            The data received so far will be deleted, and {dropped.by} will have to upload the whole
            file again.
          </p>
        </Confirm>
      )}
    </section>
  );
}
