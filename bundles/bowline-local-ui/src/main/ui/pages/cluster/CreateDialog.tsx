import { useState } from 'preact/hooks';
import { isKubernetes, type Candidate, type Clusters, type ClusterRequest, type Provider } from '../../cluster';
import { useAction } from '../../hooks';
import { Button } from '../../parts/Button';
import { ActionDialog } from '../../parts/Dialog';
import { Field } from '../../parts/Field';
import { Notice, ProblemNotice } from '../../parts/Notice';
import { loaded, usePlan, whyNot, type Planned } from '../../parts/Planned';
import { PlanView } from '../../parts/PlanView';
import { go, useQuery } from '../../router';
import { useStore, type State } from '../../store';
import { after, missingRole, missingRoleToLead, missingRoleToRun, ROOT } from './actions';
import { ControlPlaneSize, sizeProblem } from './ControlPlaneSize';
import { HostRoles, nodeRequests, type Roles } from './HostRoles';
import { ParameterFields, withDefaults, type Values } from './Parameters';
import { Providers, unlessAmbiguous } from './ProviderChoice';

const LOCKED = 'The host that creates the cluster must be a control-plane node.';
const RESILIENT = 3; // the smallest control plane that tolerates a failure

/** Opens the dialog on a click, or if the query `create` has the digest of a bundle or a provider. */
export function CreateButton({ clusters }: { clusters: Clusters }) {
  const state = useStore();
  const [clicked, setClicked] = useState(false);
  const content = useQuery('create');
  const reason = missingRole(state) ?? clusters.cannotCreate;
  const close = () => {
    setClicked(false);
    if (content !== null) go(state.path);
  };
  const kind = clusters.providers.some(isKubernetes) ? 'primary' : 'plain'; // else upload first
  return (
    <>
      <Button kind={kind} icon="cluster" reason={reason} reasonAs="note" onClick={() => setClicked(true)}>
        Create cluster
      </Button>
      {(clicked || (content !== null && !reason)) && <CreateDialog clusters={clusters} content={content} onClose={close} />}
    </>
  );
}

interface Props {
  clusters: Clusters;
  /** The digest of the bundle or provider to preselect. */
  content: string | null;
  onClose: () => void;
}

/** Creates a cluster. The defaults need no input: Kubernetes on all linked hosts. */
function CreateDialog({ clusters, content, onClose }: Props) {
  const state = useStore();
  const [name, setName] = useState('edge');
  const [provider, setProvider] = useState(() => suggestedProvider(state, clusters, content));
  const [chosenRoles, setRoles] = useState<Roles | null>(null);
  const [values, setValues] = useState<Values>({});
  const [isAdvanced] = useState(!isKubernetes(provider));
  const roles = chosenRoles ?? suggestedRoles(state, clusters.hosts);
  const parameters = provider?.parameters ?? [];
  const request: ClusterRequest = {
    name: name.trim(),
    driver: provider?.driver ?? '',
    content: provider?.content ?? null,
    nodes: nodeRequests(roles, clusters.hosts),
    parameters: withDefaults(parameters, values),
  };
  const incomplete = missingInput(request) ?? sizeProblem(request.nodes);
  const { planned, execute } = usePlan({ method: 'POST', path: ROOT, body: request, open: incomplete, typed: true });
  const [busy, failed, create] = useAction(() => execute().then(after), onClose);
  const fields = (wanted: (name: string) => boolean) => (
    <ParameterFields
      parameters={parameters.filter((one) => wanted(one.name))}
      values={request.parameters}
      onValues={setValues}
    />
  );
  return (
    <ActionDialog
      wide
      title="Create cluster"
      verb="Create"
      reason={whyNot(planned, incomplete)}
      busy={busy}
      onAction={create}
      onClose={onClose}
    >
      {!clusters.providers.some(isKubernetes) && (
        <Notice kind="info">To run applications, close this dialog and upload a Kubernetes bundle first.</Notice>
      )}
      {provider && <p>{provider.title} will run on these hosts:</p>}
      <HostRoles hosts={clusters.hosts} roles={roles} onRoles={setRoles} locked={LOCKED} />
      <ControlPlaneSize nodes={request.nodes} />
      {fields(isCommon)}
      <details open={isAdvanced}>
        <summary>More options</summary>
        <div class="fields folded">
          <Field label="Name" value={name} onInput={setName} hint="Lower-case letters, digits and dashes." />
          <Providers legend="What the cluster runs" providers={clusters.providers} provider={provider} onProvider={setProvider}>
            <p class="hint">To run another program than Kubernetes, upload a provider for it.</p>
          </Providers>
          {fields((parameter) => !isCommon(parameter))}
        </div>
      </details>
      {!incomplete && <Review planned={planned} />}
      <ProblemNotice problem={failed} />
    </ActionDialog>
  );
}

/** The only parameter that most sites need to think about. */
const isCommon = (parameter: string) => parameter === 'virtual-ip';

/** Shows refusals, risks and warnings. The list of changes mostly repeats the form, so it is folded. */
function Review({ planned }: { planned: Planned }) {
  const plan = loaded(planned);
  if (!plan) return <PlanView planned={planned} />;
  return (
    <>
      <PlanView planned={{ ...plan, changes: [], stays: [] }} />
      {plan.changes.length > 0 && (
        <details>
          <summary>Show the plan</summary>
          <PlanView planned={{ ...plan, missing: [], refused: null, consents: [], warnings: [] }} />
        </details>
      )}
    </>
  );
}

/** Preselects the requested file, or else the newest Kubernetes. Anything else is an advanced choice. */
function suggestedProvider(state: State, clusters: Clusters, content: string | null): Provider | null {
  const fit = clusters.providers.filter((one) => !one.unfit && !missingRoleToRun(state, one));
  const newestFirst = (a: Provider, b: Provider) => b.title.localeCompare(a.title, 'en', { numeric: true });
  const suggested = fit.filter(isKubernetes).sort(newestFirst)[0] ?? null;
  return fit.find((one) => content !== null && one.content === content) ?? unlessAmbiguous(suggested, clusters.providers);
}

/**
 * Uses every eligible host, with three control-plane nodes if possible. A host that is still receiving the bundle counts
 * too, so that the plan waits for it.
 */
function suggestedRoles(state: State, hosts: Candidate[]): Roles {
  const isSyncing = ({ host }: Candidate) => state.hosts.find((one) => one.id === host)?.content.state === 'syncing';
  const others = hosts.filter((host) => !host.self && (!host.unfit || isSyncing(host)));
  const used = hosts.filter((host) => host.self).concat(others);
  const leaders = missingRoleToLead(state) === null && used.length >= RESILIENT ? RESILIENT : 1;
  const roles: Roles = {};
  used.forEach(({ host }, index) => (roles[host] = index < leaders ? 'control-plane' : 'worker'));
  return roles;
}

function missingInput(request: ClusterRequest): string | null {
  if (request.name === '') return 'Enter a name for the cluster.';
  return request.driver === '' ? 'Select what the cluster runs.' : null;
}
