import {
  Button,
  bytes,
  Choice,
  Dialog,
  Field,
  Loading,
  Notice,
  post,
  ProblemNotice,
  sentence,
  useAction,
  useEffect,
  useState,
  whyNot,
  type ComponentChildren,
} from 'bowline';
import type { ApplicationPlan as Plan, ApplicationStatus as Application, Problem } from 'rest';
import { isInstalled, restPath, type Context } from './context';

/** Loads a plan once. Unlike `useDryRun`, it repeats a refused request only on demand, because a dry run runs Helm. */
function usePlan(path: string, body: object) {
  const [plan, setPlan] = useState<Plan | { failed: Problem } | null>(null);
  const [attempt, setAttempt] = useState(0);
  useEffect(() => {
    let current = true;
    setPlan(null);
    void post<Plan>(`${path}?dryRun=true`, body)
      .catch((error) => ({ failed: error.problem ?? { title: String(error) } }))
      .then((result) => current && setPlan(result));
    return () => void (current = false);
  }, [path, JSON.stringify(body), attempt]);
  return [plan, () => setAttempt(attempt + 1)] as const;
}

interface Props {
  page: Context;
  title: string;
  /** The text of the button that starts the operation. */
  verb: string;
  path: string;
  body: object;
  danger?: boolean;
  /** Why the operation cannot be started yet, even if the plan allows it. */
  reason?: string | null;
  onBack?: () => void;
  onStarted?: (plan: Plan) => void;
  children?: ComponentChildren;
}

/** Shows the plan of an operation, and starts the operation when the user confirms it. */
export function PlanDialog({ page, title, verb, path, body, danger, reason, onBack, onStarted, children }: Props) {
  const [plan, retry] = usePlan(path, body);
  const [busy, failed, start] = useAction(async () => {
    const started = await post<Plan>(path, body);
    await page.reload();
    onStarted?.(started);
  }, page.close);
  const actions = (
    <>
      <Button reason={busy ? 'The operation is starting.' : null} onClick={onBack ?? page.close}>
        {onBack ? 'Back' : 'Cancel'}
      </Button>
      {plan && whyNot(plan) && (
        <Button icon="sync" onClick={retry}>
          Check again
        </Button>
      )}
      <Button kind={danger ? 'danger' : 'primary'} busy={busy} reason={whyNot(plan, reason)} onClick={start}>
        {verb}
      </Button>
    </>
  );
  return (
    <Dialog wide title={title} busy={busy} onClose={page.close} actions={actions}>
      <ProblemNotice problem={failed} />
      {!plan && <Loading text="Calculating the changes" />}
      {plan && ('failed' in plan ? <ProblemNotice problem={plan.failed} /> : <PlanView plan={plan} />)}
      {children}
    </Dialog>
  );
}

function PlanView({ plan }: { plan: Plan }) {
  const { fromVersion: from, toVersion: to } = plan;
  const difference = (one: Plan['values'][number]) => (
    <>
      <b>{one.name}</b>:{' '}
      {one.from && (
        <>
          <code>{one.from}</code> →{' '}
        </>
      )}
      {one.to ? <code>{one.to}</code> : 'removed'}
    </>
  );
  const volume = (one: Plan['volumes'][number]) => (
    <>
      {one.claim} ({bytes(one.bytes)} on {one.hostName}) is <b>{one.effect}</b>.
    </>
  );
  return (
    <>
      <ProblemNotice problem={plan.refused} />
      {plan.warnings.map((warning) => (
        <Notice kind="warn">{sentence(warning)}</Notice>
      ))}
      <dl class="facts">
        <dt>Application</dt>
        <dd>
          {plan.name} in namespace {plan.namespace}
        </dd>
        <dt>Version</dt>
        <dd>{from && to && from !== to ? `${from} → ${to}` : to || from || 'None'}</dd>
        {plan.signature && (
          <>
            <dt>Signature</dt>
            <dd>{plan.signature}</dd>
          </>
        )}
        {from && to && !plan.refused && (
          <>
            <dt>Restarts</dt>
            <dd>{plan.restarts.join(', ') || 'Nothing restarts'}</dd>
          </>
        )}
      </dl>
      <Section title="Missing images" lines={plan.missingImages} />
      <Section title="Volumes" lines={plan.volumes.map(volume)} />
      <Section title="Values" lines={plan.values.map(difference)} />
      <Section title="Images" lines={plan.images.map(difference)} />
      <Section title="Deleted objects" lines={plan.removed} />
      <Section title="New objects" lines={plan.added} />
    </>
  );
}

function Section({ title, lines }: { title: string; lines: ComponentChildren[] }) {
  if (lines.length === 0) return null;
  return (
    <details open={lines.length <= 12}>
      <summary style={{ cursor: 'pointer', marginBottom: '4px' }}>
        <b>{title}</b> <span class="count">{lines.length}</span>
      </summary>
      <ul class="lines" style={{ overflowWrap: 'anywhere' }}>
        {lines.map((line) => (
          <li>{line}</li>
        ))}
      </ul>
    </details>
  );
}

export function RollbackDialog(props: { page: Context; application: Application; revision: number }) {
  const { page, application, revision } = props;
  const [data, setData] = useState('keep');
  return (
    <PlanDialog
      page={page}
      danger={data === 'restore'}
      title={`Roll back ${application.id} to revision ${revision}`}
      verb="Roll back"
      path={`${restPath(application)}/rollback`}
      body={{ revision, withData: data === 'restore' }}
    >
      {application.volumes.length > 0 && (
        <Choice
          label="Data"
          value={data}
          options={{ keep: 'Keep the current data', restore: 'Restore the data from before the upgrade' }}
          onPick={setData}
        />
      )}
    </PlanDialog>
  );
}

export function UninstallDialog({ page, application }: { page: Context; application: Application }) {
  const [typed, setTyped] = useState<Record<string, string>>({});
  const claims = application.volumes.map((volume) => volume.claim);
  const deleteVolumes = claims.filter((claim) => typed[claim]?.trim() === claim);
  const mistyped = claims.find((claim) => typed[claim]?.trim() && !deleteVolumes.includes(claim));
  const verb = isInstalled(application) ? 'Uninstall' : 'Remove';
  return (
    <PlanDialog
      page={page}
      danger
      title={`${verb} ${application.id}`}
      verb={deleteVolumes.length > 0 ? `${verb} and erase data` : verb}
      path={`${restPath(application)}/uninstall`}
      body={{ deleteVolumes }}
      reason={mistyped && `Type “${mistyped}” exactly, or clear the field to keep the volume.`}
    >
      {claims.length > 0 && (
        <Notice kind="info">A volume is kept unless you type its name. Its snapshots are always kept.</Notice>
      )}
      {claims.map((claim) => (
        <Field
          key={claim}
          label={`Type “${claim}” to erase it`}
          value={typed[claim] ?? ''}
          onInput={(text) => setTyped({ ...typed, [claim]: text })}
        />
      ))}
    </PlanDialog>
  );
}
