import { useEffect, useState } from 'preact/hooks';
import type { OpenUpload } from '../../api';
import { bytes } from '../../format';
import { poll, remove } from '../../http';
import { Chip } from '../../parts/Chip';
import { Confirm } from '../../parts/Dialog';
import { Icon } from '../../parts/Icon';
import { useStore } from '../../store';
import { isOwn } from '../../uploads';

const POLL_MS = 5000;

/** Lists other clients' unfinished uploads to this host. An admin can discard them. */
export function OtherUploads() {
  const admin = useStore().session?.role === 'admin';
  const [uploads, show] = useState<OpenUpload[]>([]);
  const [dropped, drop] = useState<OpenUpload | null>(null);
  const load = () =>
    poll<{ items: OpenUpload[] }>('/uploads').then(
      ({ items }) => show(items.filter(({ id }) => !isOwn(id))),
      () => show([]), // the top bar already reports an unreachable agent
    );
  useEffect(() => {
    if (!admin) return;
    void load();
    const timer = setInterval(() => void load(), POLL_MS);
    return () => clearInterval(timer);
  }, [admin]);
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
