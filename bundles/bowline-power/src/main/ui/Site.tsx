import {
  Button,
  Chip,
  Dialog,
  Notice,
  PlanConfirm,
  sentence,
  Table,
  useAgent,
  useRole,
  useState,
  type Tone,
} from 'bowline';
import type { SiteShutdownResult as Result, SiteShutdownTarget as Target } from 'rest';

const PATH = '/site/poweroff';

const OUTCOMES: Record<Target['outcome'], [Tone, string]> = {
  'powers-off': ['calm', 'Powers off'],
  'stays-on': ['warn', 'Stays on'],
  unreachable: ['bad', 'Unreachable'],
};

/** Shuts down all linked hosts. */
export function SiteButton() {
  const reason = useRole('admin');
  const { groupRole } = useAgent();
  const [open, setOpen] = useState(false);
  const [result, setResult] = useState<Result | null>(null);
  if (groupRole === 'standalone') return null;
  return (
    <>
      <Button
        icon="power"
        reason={reason ?? (groupRole === 'leader' ? null : 'Open the Local UI of a leader.')}
        onClick={() => setOpen(true)}
      >
        Shut down site
      </Button>
      {open && <SiteDialog onDone={setResult} onClose={() => setOpen(false)} />}
      {result && (
        <Dialog wide title="The site is shutting down" onClose={() => setResult(null)}>
          <Hosts result={result} />
        </Dialog>
      )}
    </>
  );
}

function SiteDialog({ onDone, onClose }: { onDone: (result: Result) => void; onClose: () => void }) {
  return (
    <PlanConfirm
      title="Shut down all hosts?"
      method="POST"
      path={PATH}
      danger
      phraseField="confirm"
      after={onDone}
      onClose={onClose}
    >
      <p>
        All cluster nodes stop their workloads first, which can take two minutes. The hosts then power off, and
        this host is last. Bowline cannot power them back on.
      </p>
    </PlanConfirm>
  );
}

function Hosts({ result }: { result: Result }) {
  return (
    <>
      <Table label="Hosts in shutdown order" columns={['Host', 'Outcome', 'Details']}>
        {result.hosts.map((host) => (
          <tr key={host.host}>
            <th scope="row">{host.name}</th>
            <td>
              <Chip tone={OUTCOMES[host.outcome][0]} text={OUTCOMES[host.outcome][1]} />
            </td>
            <td>
              {host.stopsRole && 'Stops its cluster role first. '}
              {host.problem && `${sentence(host.problem)} ${host.fix}`}
            </td>
          </tr>
        ))}
      </Table>
      {result.warnings.map((warning) => (
        <Notice kind="warn">{warning}</Notice>
      ))}
    </>
  );
}
