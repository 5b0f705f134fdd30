import {
  Button,
  call,
  Chip,
  Confirm,
  Dialog,
  Field,
  Loading,
  Notice,
  post,
  ProblemNotice,
  sentence,
  Table,
  useAgent,
  useDryRun,
  useRole,
  useState,
  whyNot,
  type Tone,
} from 'bowline';
import type { SiteShutdownPlan as Plan, SiteShutdownTarget as Target } from 'rest';

const PATH = '/site/poweroff';
const CONFIRMATION = 'all hosts';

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
  const [result, setResult] = useState<Plan | null>(null);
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
          <Hosts plan={result} />
        </Dialog>
      )}
    </>
  );
}

function SiteDialog({ onDone, onClose }: { onDone: (result: Plan) => void; onClose: () => void }) {
  const [typed, setTyped] = useState('');
  const planned = useDryRun(PATH, (more) => call<Plan>('POST', `${PATH}?dryRun=true`, undefined, more));
  const plan = planned && 'hosts' in planned ? planned : null;
  const confirm = typed.trim();
  return (
    <Confirm
      title="Shut down all hosts?"
      danger
      reason={whyNot(planned) ?? (confirm === CONFIRMATION ? null : `Type “${CONFIRMATION}”.`)}
      action={() => post<Plan>(PATH, { confirm }).then(onDone)}
      onClose={onClose}
    >
      <p>
        All cluster nodes stop their workloads first, which can take two minutes. The hosts then power off, and
        this host is last. Bowline cannot power them back on.
      </p>
      {!planned && <Loading text="Checking the hosts" />}
      {planned && <ProblemNotice problem={'failed' in planned ? planned.failed : planned.refused} />}
      {plan && <Hosts plan={plan} />}
      {plan && !plan.refused && (
        <Field label={`Type “${CONFIRMATION}” to confirm`} value={typed} onInput={setTyped} autofocus />
      )}
    </Confirm>
  );
}

function Hosts({ plan }: { plan: Plan }) {
  return (
    <>
      <Table label="Hosts in shutdown order" columns={['Host', 'Outcome', 'Details']}>
        {plan.hosts.map((host) => (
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
      {plan.warnings.map((warning) => (
        <Notice kind="warn">{warning}</Notice>
      ))}
    </>
  );
}
