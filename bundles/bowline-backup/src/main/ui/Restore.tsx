import { Button, Card, Choice, Field, Notice, PlanConfirm, useRef, useRole, useState } from 'bowline';
import type { StagedRestore } from 'rest';
import { compact } from './Key';

const HEAD = 1 << 20; // the dry run needs only this many bytes of a backup

/** Restores a site backup or a host backup on this host. */
export function RestoreCard() {
  const input = useRef<HTMLInputElement>(null);
  const [file, choose] = useState<File | null>(null);
  const [restored, done] = useState<StagedRestore | null>(null);
  return (
    <Card
      title="Restore"
      hint="Rebuild the site or one host from a backup. Do this on a new machine that is not linked."
      actions={
        <Button icon="upload" reason={useRole('admin')} onClick={() => input.current?.click()}>
          Restore from a file
        </Button>
      }
    >
      <input
        ref={input}
        type="file"
        hidden
        onChange={(event) => {
          choose(event.currentTarget.files?.[0] ?? null);
          event.currentTarget.value = '';
        }}
      />
      {restored && (
        <Notice kind="warn">
          The agent is restarting as {restored.name}. Reload this page in 30 seconds and sign in as a user of that host.
          The page will use either that host’s certificate or a new one. {restored.warnings.join(' ')}
        </Notice>
      )}
      {file && <RestoreDialog file={file} onRestored={done} onClose={() => choose(null)} />}
    </Card>
  );
}

interface RestoreProps {
  file: File;
  onRestored: (staged: StagedRestore) => void;
  onClose: () => void;
}

function RestoreDialog({ file, onRestored, onClose }: RestoreProps) {
  const [scope, pick] = useState(file.name.startsWith('site') ? 'site' : 'host');
  const [key, setKey] = useState('');
  const [virtualIp, setVirtualIp] = useState('');
  const [keys, setKeys] = useState('new');
  const query = scope === 'site' ? `?virtualIp=${encodeURIComponent(virtualIp.trim())}&keepKeys=${keys === 'old'}` : '';
  return (
    <PlanConfirm
      title={`Restore ${scope === 'site' ? 'the site' : file.name} on this host?`}
      method="PUT"
      path={`/backups/${scope}/restore${query}`}
      body={file}
      dryRunBody={file.slice(0, HEAD)}
      headers={{ 'Bowline-Backup-Key': compact(key) }}
      typed
      danger
      after={onRestored}
      onClose={onClose}
    >
      <Choice
        label="What was lost"
        value={scope}
        options={{ host: 'One host', site: 'All hosts of the site' }}
        onPick={pick}
      />
      <Field label="Private key" hint="Only for an encrypted backup." type="password" value={key} onInput={setKey} />
      {scope === 'site' && (
        <Field label="Virtual IP" hint="Leave it empty to keep the old one." value={virtualIp} onInput={setVirtualIp} />
      )}
      {scope === 'site' && (
        <Choice
          label="Cluster keys"
          hint="New keys lock out a thief, but you then need new kubeconfigs and must import the new CA."
          value={keys}
          options={{ new: 'Create new keys', old: 'Keep the keys in the backup' }}
          onPick={setKeys}
        />
      )}
      <p>
        This preview reads only the first MiB of the file. The rest is checked after you confirm, but before anything
        changes.
      </p>
    </PlanConfirm>
  );
}
