import { useState } from 'preact/hooks';
import type { Clusters, ClusterRequest, Provider } from '../../cluster';
import { useAction } from '../../hooks';
import { ActionDialog } from '../../parts/Dialog';
import { ProblemNotice } from '../../parts/Notice';
import { usePlan, whyNot } from '../../parts/Planned';
import { PlanView } from '../../parts/PlanView';
import { useStore, type State } from '../../store';
import { after, missingRoleToRun, ROOT } from './actions';
import { HostRoles, nodeRequests, type Roles } from './HostRoles';
import { ControlPlaneSize, sizeProblem } from './ControlPlaneSize';
import { ParameterFields, withDefaults, type Values } from './Parameters';
import { ProviderChoice, unlessAmbiguous } from './ProviderChoice';

const STEPS = ['Provider', 'Hosts and roles', 'Plan'];
const LAST = STEPS.length - 1;
const LOCKED = 'The host that creates the cluster must be a control-plane node.';

/** The wizard that creates a cluster: select a provider, assign roles, then review the plan. */
export function CreateDialog({ clusters, onClose }: { clusters: Clusters; onClose: () => void }) {
  const state = useStore();
  const [step, go] = useState(0);
  const [name, setName] = useState('edge');
  const [provider, setProvider] = useState<Provider | null>(() => suggestedProvider(state, clusters));
  const [roles, setRoles] = useState<Roles>(() => selfLeads(clusters));
  const [values, setValues] = useState<Values>({});
  const parameters = provider?.parameters ?? [];
  const request: ClusterRequest = {
    name: name.trim(),
    driver: provider?.driver ?? '',
    content: provider?.content ?? null,
    nodes: nodeRequests(roles, clusters.hosts),
    parameters: withDefaults(parameters, values),
  };
  const unready = step < LAST ? 'Complete the previous steps first.' : null;
  const typed = parameters.length > 0;
  const { planned, execute } = usePlan({ method: 'POST', path: ROOT, body: request, open: unready, typed });
  const [busy, failed, create] = useAction(() => execute().then(after), onClose);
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
      <WizardSteps step={step} />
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
      {step === LAST && (
        <>
          <ParameterFields parameters={parameters} values={request.parameters} onValues={setValues} />
          <PlanView planned={planned} />
        </>
      )}
      <ProblemNotice problem={failed} />
    </ActionDialog>
  );
}

/** Shows the wizard's steps and highlights the current one. */
function WizardSteps({ step }: { step: number }) {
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

/** Preselects Kubernetes if it is usable, or else the only usable provider. */
function suggestedProvider(state: State, clusters: Clusters): Provider | null {
  const fit = clusters.providers.filter((one) => !one.unfit && !missingRoleToRun(state, one));
  const suggested = fit.find((one) => one.driver === 'kubernetes') ?? (fit.length === 1 ? fit[0] : null);
  return unlessAmbiguous(suggested, clusters.providers);
}

function selfLeads(clusters: Clusters): Roles {
  const me = clusters.hosts.find((host) => host.self);
  return me ? { [me.host]: 'control-plane' } : {};
}

function cannotRun(request: ClusterRequest): string | null {
  if (request.name === '') return 'Enter a name for the cluster.';
  return request.driver === '' ? 'Select a provider.' : null;
}
