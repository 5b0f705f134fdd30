import { useEffect, useState } from 'preact/hooks';
import type { Mirror, Problem, RegistryView } from '../../api';
import { get, post, problem } from '../../http';
import { Button } from '../../parts/Button';
import { Copy } from '../../parts/Copy';
import { Dialog } from '../../parts/Dialog';
import { Notice, ProblemNotice } from '../../parts/Notice';
import { useStore } from '../../store';

export function RegistryButton() {
  const [open, setOpen] = useState(false);
  return (
    <>
      <Button onClick={() => setOpen(true)}>Registry</Button>
      {open && <RegistryDialog onClose={() => setOpen(false)} />}
    </>
  );
}

function RegistryDialog({ onClose }: { onClose: () => void }) {
  const [view, setView] = useState<RegistryView | null>(null);
  const [failed, setFailed] = useState<Problem | null>(null);
  useEffect(() => {
    get<RegistryView>('/registry').then(setView, (error) => setFailed(problem(error)));
  }, []);
  return (
    <Dialog wide title="Registry of this host" onClose={onClose}>
      <ProblemNotice problem={failed} />
      {view?.problem && <Notice kind="warn">There is no registry. {view.problem}</Notice>}
      {view && (
        <p>
          Container engines on this host pull the group's images from <code>{view.address}</code>.
          Each needs one file for that.
        </p>
      )}
      {view?.mirrors.map((mirror) => (
        <MirrorFile key={mirror.engine} mirror={mirror} writable={view.writable} />
      ))}
    </Dialog>
  );
}

function MirrorFile({ mirror, writable }: { mirror: Mirror; writable: boolean }) {
  const admin = useStore().session?.role === 'admin';
  const [written, setWritten] = useState(false);
  const [failed, setFailed] = useState<Problem | null>(null);
  const write = () => {
    setFailed(null);
    post(`/registry/mirrors/${mirror.engine}`).then(
      () => setWritten(true),
      (error) => setFailed(problem(error)),
    );
  };
  const closed = writable ? null : 'system.apply is off in etc/bowline.yaml.';
  return (
    <details class="mirror">
      <summary>
        {mirror.engine} <code>{mirror.path}</code>
      </summary>
      <pre>{mirror.text}</pre>
      <p class="hint">{mirror.note}</p>
      <ProblemNotice problem={failed} />
      <div class="head-actions">
        <Copy text={mirror.text} label={`Copy the file for ${mirror.engine}`} />
        <Button reason={admin ? closed : 'Only an admin may write it.'} onClick={write}>
          Write the file
        </Button>
        <span role="status">{written && 'Written.'}</span>
      </div>
    </details>
  );
}
