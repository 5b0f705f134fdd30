import { Button, Copy, Field, Icon, Notice, post, ProblemNotice, useAction, useState } from 'bowline';
import type { BackupKey } from 'rest';

/**
 * Creates the site's first backup key, as the first step of a dialog. The key is activated only once the user has
 * pasted it back, because the dialog can be closed before it is shown.
 *
 * @param onActive reloads the status
 */
export function useKeySetup(onActive: () => Promise<void>) {
  const [key, setKey] = useState<BackupKey | null>(null);
  const [stored, setStored] = useState('');
  const [busy, failed, advance] = useAction(() =>
    key
      ? post('/backups/keys/activate', { privateKey: key.privateKey }).then(onActive)
      : post<BackupKey>('/backups/keys').then(setKey),
  );
  const unconfirmed = key && !compact(stored).includes(key.privateKey) ? 'Paste the key that you stored.' : null;
  const button = (
    <Button kind="primary" icon="key" busy={busy} reason={unconfirmed} onClick={advance}>
      {key ? 'Activate key' : 'Create key'}
    </Button>
  );
  const form = (
    <>
      <ProblemNotice problem={failed} />
      {key && (
        <>
          <Notice kind="warn">
            Store this key outside the site now. Bowline does not keep it, and you cannot restore a backup without it.
          </Notice>
          <code style={{ overflowWrap: 'anywhere' }}>{key.privateKey}</code>
          <div class="head-actions">
            <Copy text={key.privateKey} label="Copy the key" />
            <a class="button" href={asFile(key)} download="site-backup.key">
              <Icon name="download" />
              Save as a file
            </a>
          </div>
          <Field label="Stored key" hint="Paste your copy to activate it." value={stored} onInput={setStored} />
        </>
      )}
    </>
  );
  return { button, form };
}

/** Makes a pasted key or key file fit into a header. The agent finds the keys in what remains. */
export const compact = (pasted: string) => pasted.replace(/[^\w-]/g, '');

/** Returns a URL with the key in the format of `backup:key`. */
const asFile = ({ publicKey, privateKey }: BackupKey) =>
  `data:text/plain,${encodeURIComponent(`# public key: ${publicKey}\n${privateKey}\n`)}`;

export const KEY_NEEDED =
  'A site backup contains all passwords and data, so it is always encrypted with a key that only you keep.';
