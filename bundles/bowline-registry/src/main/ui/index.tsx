import {
  Button,
  Copy,
  Dialog,
  DialogButton,
  Notice,
  post,
  ProblemNotice,
  useAction,
  useGet,
  useRole,
  useState,
  type Extension,
} from 'bowline';
import type { ImageRegistryMirror as Mirror, ImageRegistryView as RegistryView } from 'rest';

function RegistryButton() {
  return <DialogButton dialog={(close) => <RegistryDialog onClose={close} />}>Registry</DialogButton>;
}

function RegistryDialog({ onClose }: { onClose: () => void }) {
  const [view, failed] = useGet<RegistryView>('/registry');
  return (
    <Dialog wide title="Image registry" onClose={onClose}>
      <ProblemNotice problem={failed} />
      {view?.problem && <Notice kind="warn">The registry is unavailable. {view.problem}</Notice>}
      {view && (
        <p>
          Container engines on this host can pull the site’s images from <code>{view.address}</code>.
          Each engine needs the configuration file shown below.
        </p>
      )}
      {view?.mirrors.map((mirror) => (
        <MirrorFile key={mirror.engine} mirror={mirror} writable={view.writable} />
      ))}
    </Dialog>
  );
}

function MirrorFile({ mirror, writable }: { mirror: Mirror; writable: boolean }) {
  const notAdmin = useRole('admin');
  const [written, setWritten] = useState(false);
  const [busy, failed, write] = useAction(() => post(`/registry/mirrors/${mirror.engine}`), () => setWritten(true));
  const closed = writable ? null :
    'system.apply is off. Run "bowline manage-host" as root on this host. If you installed from the tar.gz, ' +
    'set system.apply: true in etc/bowline.yaml and run the agent as root.';
  return (
    <details class="file">
      <summary>
        {mirror.engine} <code>{mirror.path}</code>
      </summary>
      <pre>{mirror.text}</pre>
      <p class="hint">{mirror.note}</p>
      <ProblemNotice problem={failed} />
      <div class="head-actions">
        <Copy text={mirror.text} label={`Copy the file for ${mirror.engine}`} />
        <Button reason={notAdmin ?? closed} reasonAs="note" busy={busy} onClick={write}>
          Write the file
        </Button>
        <span role="status">{written && 'File written.'}</span>
      </div>
    </details>
  );
}

const HELP = { doc: 'registry', commands: { 'content:registry': 'Show the registry configuration' } };

export default {
  buttons: [{ page: '/content', order: 10, component: RegistryButton, help: HELP }],
  auditTitles: { 'registry.configure': 'Container engine configuration' },
} satisfies Extension;
