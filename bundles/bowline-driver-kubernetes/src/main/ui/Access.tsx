import {
  Button,
  Card,
  Choice,
  Confirm,
  Copy,
  dateTime,
  Dialog,
  DialogButton,
  Field,
  Notice,
  post,
  ProblemNotice,
  remove,
  Table,
  usePolled,
  useQuorum,
  useState,
  type Items,
} from 'bowline';
import type { KubeconfigsKubeconfig as Kubeconfig, KubeconfigsNewKubeconfig as NewKubeconfig } from 'rest';

const PATH = '/cluster/kubeconfigs';
const ROLES = { view: 'View: read, except Secrets', edit: 'Edit: change workloads', admin: 'Admin: full control' };
const LIFETIMES = { '': 'Never', '8h': 'In 8 hours', '7d': 'In 7 days', '30d': 'In 30 days', '365d': 'In a year' };

type Create = (request: { name: string; role: string; namespaces: string[] | null; expiresIn: string | null }) => Promise<void>;

export function AccessCard() {
  const [kubeconfigs, failed, reload] = usePolled<Items<Kubeconfig>>(PATH);
  const [created, setCreated] = useState<NewKubeconfig | null>(null);
  const noQuorum = useQuorum();
  const create: Create = async (request) => {
    const issued = await post<NewKubeconfig>(PATH, request);
    setCreated(issued);
    void reload();
  };
  return (
    <Card
      title="Kubernetes access"
      hint="A kubeconfig gives kubectl and Helm access to the cluster. It ends when its creator is removed."
      actions={
        <DialogButton icon="key" reason={noQuorum} dialog={(close) => <CreateDialog create={create} onClose={close} />}>
          Create kubeconfig
        </DialogButton>
      }
    >
      <ProblemNotice problem={failed} />
      {kubeconfigs && kubeconfigs.items.length > 0 && (
        <Table label="Kubeconfigs" columns={['Name', 'Access', 'Created by', 'Created', 'Expires']} actions>
          {kubeconfigs.items.map((one) => (
            <Row key={one.id} kubeconfig={one} revoke={() => remove(`${PATH}/${one.id}`).then(reload)} />
          ))}
        </Table>
      )}
      {created && <DownloadDialog created={created} onClose={() => setCreated(null)} />}
    </Card>
  );
}

function Row({ kubeconfig, revoke }: { kubeconfig: Kubeconfig; revoke: () => Promise<void> }) {
  const { name, role, namespaces, owner, createdAt, expiresAt, warnings } = kubeconfig;
  const noQuorum = useQuorum();
  const dialog = (close: () => void) => (
    <Confirm title={`Revoke ${name}?`} danger action={revoke} onClose={close}>
      <p>The file stops granting access. Other credentials that were created with it remain valid.</p>
    </Confirm>
  );
  return (
    <tr>
      <th scope="row">
        {name}
        <span class="cell-why">{kubeconfig.id}</span>
      </th>
      <td data-label="Access">
        {role} in {namespaces.join(', ') || 'all namespaces'}
        {warnings.length > 0 && <p class="hint">{warnings.join(' ')}</p>}
      </td>
      <td data-label="Created by">{owner}</td>
      <td data-label="Created">{dateTime(createdAt)}</td>
      <td data-label="Expires">{expiresAt ? dateTime(expiresAt) : 'Never'}</td>
      <td class="end">
        <DialogButton label={`Revoke ${name}`} reason={noQuorum} dialog={dialog}>
          Revoke
        </DialogButton>
      </td>
    </tr>
  );
}

function CreateDialog({ create, onClose }: { create: Create; onClose: () => void }) {
  const [name, setName] = useState('');
  const [role, setRole] = useState('view');
  const [scope, setScope] = useState('');
  const [lifetime, setLifetime] = useState('');
  const namespaces = scope.trim() ? scope.split(/[\s,]+/).filter(Boolean) : null;
  return (
    <Confirm
      title="Create a kubeconfig"
      reason={name.trim() ? null : 'Enter a name.'}
      action={() => create({ name: name.trim(), role, namespaces, expiresIn: lifetime || null })}
      onClose={onClose}
    >
      <Field label="Name" hint="Where the file will be used, such as laptop." value={name} onInput={setName} autofocus />
      <Choice label="Role" value={role} options={ROLES} onPick={setRole} />
      <Field
        label="Namespaces"
        hint="Separated by commas. Without any, the role applies everywhere, and an editor or admin can become root on every node."
        value={scope}
        onInput={setScope}
      />
      <Choice label="Expires" value={lifetime} options={LIFETIMES} onPick={setLifetime} />
    </Confirm>
  );
}

function DownloadDialog({ created: { kubeconfig: text, warnings }, onClose }: { created: NewKubeconfig; onClose: () => void }) {
  const download = () => {
    const link = document.createElement('a');
    link.href = `data:application/yaml;charset=utf-8,${encodeURIComponent(text)}`;
    link.download = 'kubeconfig.yaml';
    link.click();
  };
  return (
    <Dialog title="Save your kubeconfig" onClose={onClose}>
      <Notice kind="warn">Save the file now, and keep it secret. Bowline does not store it.</Notice>
      {warnings.length > 0 && <Notice kind="warn">{warnings.join(' ')}</Notice>}
      <p>
        To use it, set <code>KUBECONFIG</code> to its path.
      </p>
      <div class="head-actions">
        <Button kind="primary" icon="download" onClick={download}>
          Download
        </Button>
        <Copy text={text} label="Copy the kubeconfig" />
      </div>
    </Dialog>
  );
}
