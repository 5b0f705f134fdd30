import {
  Bar,
  Button,
  bytes,
  Choice,
  Dialog,
  Icon,
  Loading,
  Notice,
  ProblemNotice,
  sentence,
  url,
  useAgent,
  useGet,
  useState,
} from 'bowline';
import type { BackupAttempt, BackupStatus } from 'rest';
import { KEY_NEEDED, useKeySetup } from './Key';

export const STATUS = '/backups/status';

const SITE = {
  '/backups/site': 'Fail the backup',
  '/backups/site?allowIncomplete=true': 'Use its newest snapshot, or omit it',
};

const HOST = {
  '/backups/host?noContent=false': 'With the uploaded content',
  '/backups/host?noContent=true': 'Without the content (other hosts have a copy)',
};

export const isRunning = ({ state }: BackupAttempt) => state !== 'written' && state !== 'failed';

export function Progress({ attempt }: { attempt: BackupAttempt }) {
  const { state, site, failure } = attempt;
  if (state === 'failed') return <Notice kind="bad">The backup failed. {sentence(failure)}</Notice>;
  if (attempt.gaps.length > 0) {
    return <Notice kind="warn">The backup is incomplete. {attempt.gaps.map(sentence).join(' ')}</Notice>;
  }
  if (state === 'written') {
    return <Notice kind="good">{bytes(attempt.bytes)} were sent. The file is in your browser’s downloads.</Notice>;
  }
  if (attempt.totalBytes) {
    return (
      <div class="progress">
        <Loading text={`Writing the backup: ${bytes(attempt.bytes)} of about ${bytes(attempt.totalBytes)}`} />
        <Bar percent={Math.floor((100 * attempt.bytes) / attempt.totalBytes)} label="Progress of the backup" />
      </div>
    );
  }
  if (state === 'verifying') return <Loading text={`Reading ${bytes(attempt.bytes)} back to verify the backup`} />;
  if (state === 'writing') return <Loading text={`Writing the backup: ${bytes(attempt.bytes)} so far`} />;
  return <Loading text={site ? 'Taking and collecting a snapshot of each volume' : 'Preparing the backup'} />;
}

/** Follows the first backup that begins after the click, because a page cannot observe a download itself. */
function DownloadProgress({ site, earlier }: { site: boolean; earlier: string[] }) {
  const [status, failed] = useGet<BackupStatus>(STATUS, 1000);
  const attempt = status?.attempts.filter((one) => one.site === site && !one.scheduled && !earlier.includes(one.id)).pop();
  if (failed) return <ProblemNotice problem={failed} />;
  return attempt ? <Progress attempt={attempt} /> : <Loading text="Waiting for the browser to start the download" />;
}

interface Props {
  /** False for a backup of this host. */
  site: boolean;
  status: BackupStatus;
  reload: () => Promise<void>;
  onClose: () => void;
}

export function DownloadDialog({ site, status, reload, onClose }: Props) {
  const name = useAgent().host?.name ?? 'host';
  const options = site ? SITE : HOST;
  const [path, pick] = useState(Object.keys(options)[0]);
  const [earlier, setEarlier] = useState<string[] | null>(null);
  const key = useKeySetup(reload);
  const encrypted = status.publicKeys.length > 0;
  const needsKey = site && !encrypted;
  const day = new Date().toISOString().slice(0, 10);
  const file = `${site ? 'site' : name}-${day}.backup.tar.gz${encrypted ? '.age' : ''}`;
  const actions = (
    <>
      <Button onClick={onClose}>Close</Button>
      {!encrypted && key.button}
      {!needsKey && (
        <a
          class={`button ${encrypted && !earlier ? 'primary' : 'plain'}`}
          href={url(path)}
          download={file}
          onClick={() => setEarlier(status.attempts.map((one) => one.id))}
        >
          <Icon name="download" />
          {earlier ? 'Download again' : 'Download'}
        </a>
      )}
    </>
  );
  return (
    <Dialog title={`Back up ${site ? 'the site' : name}`} onClose={onClose} actions={actions}>
      <p>
        {site
          ? 'The backup contains the applications and their data, the cluster, the content, the users and the settings.'
          : 'The backup contains this host’s identity, users and settings. It does not contain application data.'}
      </p>
      {needsKey ? (
        <p>{KEY_NEEDED}</p>
      ) : (
        <Choice label={site ? 'If a volume is unavailable' : 'Contents'} value={path} options={options} onPick={pick} />
      )}
      {!encrypted && !site && (
        <Notice kind="warn">
          The file is not encrypted and contains this host’s private key and the site’s secrets. Anyone who has the
          file can impersonate this host. Create and activate a key to encrypt it.
        </Notice>
      )}
      {!encrypted && key.form}
      {earlier && <DownloadProgress site={site} earlier={earlier} />}
    </Dialog>
  );
}
