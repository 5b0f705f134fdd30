import { useEffect, useState } from 'preact/hooks';
import type { SupportPlan } from 'rest';
import type { Problem } from '../../api';
import { sentence } from '../../format';
import { get, problem, url } from '../../http';
import { Button } from '../../parts/Button';
import { Dialog } from '../../parts/Dialog';
import { Icon } from '../../parts/Icon';
import { LogDialog } from '../../parts/LogDialog';
import { Notice, ProblemNotice } from '../../parts/Notice';
import { Pick } from '../../parts/Pick';
import { self, useStore } from '../../store';

const ALL = 'all';

/** The log of any host, and the support bundle of one host or all. */
export function Support() {
  const state = useStore();
  const [picked, pick] = useState<string | null>(null);
  const [open, show] = useState<'logs' | 'bundle' | null>(null);
  const here = self(state);
  const id = picked ?? here?.id ?? '';
  const host = state.hosts.find((row) => row.id === id);
  const role = state.session?.role;
  const options = state.hosts.map((row): [string, string] => [row.id, row.name]);
  const follower =
    host?.self || here?.leader ? null : 'A follower may read only itself. Use the leader.';
  const viewer = role === 'viewer' ? 'A viewer may not read logs.' : null;
  const close = () => show(null);
  return (
    <section class="card flush" aria-labelledby="support-title">
      <h2 id="support-title">Logs and support bundle</h2>
      <div class="filters last">
        <Pick
          label="Read from"
          value={id}
          options={options.length > 1 ? [...options, [ALL, 'All hosts']] : options}
          onPick={pick}
        />
        <Button
          icon="list"
          reason={viewer ?? follower ?? (host ? null : 'Choose one host.')}
          reasonAs="tip"
          onClick={() => show('logs')}
        >
          Logs
        </Button>
        <Button
          icon="download"
          reason={role === 'admin' ? follower : 'Only an admin may make a support bundle.'}
          reasonAs="tip"
          onClick={() => show('bundle')}
        >
          Support bundle
        </Button>
      </div>
      {open === 'logs' && host && <LogDialog name={host.name} path={`/logs/${id}`} onClose={close} />}
      {open === 'bundle' && <BundleDialog host={id} onClose={close} />}
    </section>
  );
}

/** Lists what the bundle will contain, before it is downloaded. */
function BundleDialog({ host, onClose }: { host: string; onClose: () => void }) {
  const [plan, show] = useState<SupportPlan | null>(null);
  const [failed, fail] = useState<Problem | null>(null);
  useEffect(() => {
    get<SupportPlan>(`/support-bundle/plan?host=${host}`).then(show, (error) => fail(problem(error)));
  }, [host]);
  return (
    <Dialog
      wide
      title="Support bundle"
      onClose={onClose}
      actions={
        <>
          <Button onClick={onClose}>Close</Button>
          {plan && (
            <a class="button primary" href={url(`/support-bundle?host=${host}`)} download>
              <Icon name="download" />
              Download
            </a>
          )}
        </>
      }
    >
      <ProblemNotice problem={failed} />
      {plan && plan.missing.length > 0 && (
        <Notice kind="warn">
          <strong>Some hosts are left out</strong>
          <p>{plan.missing.map(sentence).join(' ')}</p>
        </Notice>
      )}
      {plan && plan.hosts.length > 0 && (
        <>
          <p>
            A zip archive with these files of <strong>{plan.hosts.join(', ')}</strong>:
          </p>
          <dl class="facts">
            {plan.parts.map((part) => (
              <>
                <dt>{part.file}</dt>
                <dd>{part.content}</dd>
              </>
            ))}
          </dl>
          <p class="hint">{plan.privacy}</p>
        </>
      )}
    </Dialog>
  );
}
