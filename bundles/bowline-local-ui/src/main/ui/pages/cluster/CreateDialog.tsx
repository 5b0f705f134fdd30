import { useState } from 'preact/hooks';
import type { Clusters, ClusterRequest, Provider } from '../../cluster';
import { useAction } from '../../hooks';
import { post } from '../../http';
import { ActionDialog } from '../../parts/Dialog';
import { ProblemNotice } from '../../parts/Notice';
import { PlannedRows, usePlan, whyNot } from '../../parts/Planned';
import { useStore, type State } from '../../store';
import { after, notYoursToRun, ROOT } from './actions';
import { HostRoles, nodeRequests, type Roles } from './HostRoles';
import { ControlPlaneSize, sizeProblem } from './ControlPlaneSize';
import { ProviderChoice } from './ProviderChoice';

const STEPS = ['What it runs', 'Hosts and roles', 'Plan'];
const LAST = STEPS.length - 1;
const LOCKED = 'The host that creates the cluster is one of its control-plane nodes.';

/** What it runs, on which hosts, what that would do, and Create. */
export function CreateDialog({ clusters, onClose }: { clusters: Clusters; onClose: () => void }) {
  const state = useStore();
  const [step, go] = useState(0);
  const [name, setName] = useState('edge');
  const [provider, setProvider] = useState<Provider | null>(() => only(state, clusters));
  const [roles, setRoles] = useState<Roles>(() => selfLeads(clusters));
  const request: ClusterRequest = {
    name: name.trim(),
    driver: provider?.driver ?? '',
    content: provider?.content ?? null,
    nodes: nodeRequests(roles, clusters.hosts),
  };
  const unready = step < LAST ? 'Choose all of it first.' : null;
  const planned = usePlan({ method: 'POST', path: ROOT, body: request, open: unready });
  const [busy, failed, create] = useAction(() => post(ROOT, request).then(after), onClose);
  const reasons = [cannotRun(request), sizeProblem(request.nodes), whyNot(planned)];
  return (
    <ActionDialog
      wide
      title="Create cluster"
      verb={step === LAST ? 'Create' : 'Next'}
      reason={reasons[step]}
      busy={busy}
      onAction={step === LAST ? create : () => go(step + 1)}
      onBack={step === 0 ? undefined : () => go(step - 1)}
      onClose={onClose}
    >
      <Way step={step} />
      {step === 0 && (
        <ProviderChoice
          providers={clusters.providers}
          name={name}
          onName={setName}
          provider={provider}
          onProvider={setProvider}
        />
      )}
      {step === 1 && (
        <>
          <HostRoles hosts={clusters.hosts} roles={roles} onRoles={setRoles} locked={LOCKED} />
          <ControlPlaneSize nodes={request.nodes} />
        </>
      )}
      {step === LAST && <PlannedRows planned={planned} />}
      <ProblemNotice problem={failed} />
    </ActionDialog>
  );
}

/** Where one is on the way, and what comes. */
function Way({ step }: { step: number }) {
  return (
    <ol class="way" aria-label="Steps">
      {STEPS.map((title, index) => (
        <li class={index < step ? 'past' : ''} aria-current={index === step ? 'step' : undefined}>
          {title}
        </li>
      ))}
    </ol>
  );
}

/** Where there is a choice it is not made for anybody. */
function only(state: State, clusters: Clusters): Provider | null {
  const fit = clusters.providers.filter((one) => !one.unfit && !notYoursToRun(state, one));
  return fit.length === 1 ? fit[0] : null;
}

function selfLeads(clusters: Clusters): Roles {
  const me = clusters.hosts.find((host) => host.self);
  return me ? { [me.host]: 'control-plane' } : {};
}

function cannotRun(request: ClusterRequest): string | null {
  if (request.name === '') return 'Give the cluster a name first.';
  return request.driver === '' ? 'Choose what it runs first.' : null;
}
