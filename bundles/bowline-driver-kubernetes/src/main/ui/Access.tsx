import {
  Button,
  Card,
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
  useState,
  type Items,
} from 'bowline';
import type { KubernetesKubeconfig as Kubeconfig, KubernetesNewKubeconfig as NewKubeconfig } from 'rest';

const PATH = '/kubernetes/kubeconfigs';

export function AccessCard() {
  const [kubeconfigs, failed, reload] = usePolled<Items<Kubeconfig>>(PATH);
  const [created, setCreated] = useState<NewKubeconfig | null>(null);
  const create = async (name: string) => {
    const issued = await post<NewKubeconfig>(PATH, { name });
    setCreated(issued);
    void reload();
  };
  return (
    <Card
      title="Kubernetes access"
      hint="A kubeconfig gives kubectl and Helm full control of the cluster. Create one for each person or machine."
      actions={
        <DialogButton icon="key" dialog={(close) => <CreateDialog create={create} onClose={close} />}>
          Create kubeconfig
        </DialogButton>
      }
    >
      {/* The Kubernetes card explains why the API is unavailable. */}
      {failed?.status === 503 ? (
        <p class="hint">The list cannot be updated while the Kubernetes API is unavailable.</p>
      ) : (
        <ProblemNotice problem={failed} />
      )}
      {kubeconfigs && kubeconfigs.items.length > 0 && (
        <Table label="Kubeconfigs" columns={['Name', 'Created by', 'Created']} actions>
          {kubeconfigs.items.map((one) => (
            <Row key={one.id} kubeconfig={one} revoke={() => remove(`${PATH}/${one.id}`).then(reload)} />
          ))}
        </Table>
      )}
      {created && <DownloadDialog text={created.kubeconfig} onClose={() => setCreated(null)} />}
    </Card>
  );
}

function Row({ kubeconfig: { name, owner, createdAt }, revoke }: { kubeconfig: Kubeconfig; revoke: () => Promise<void> }) {
  const dialog = (close: () => void) => (
    <Confirm title={`Revoke ${name}?`} danger action={revoke} onClose={close}>
      <p>The file stops granting access. Other credentials that were created with it remain valid.</p>
    </Confirm>
  );
  return (
    <tr>
      <th scope="row">{name}</th>
      <td data-label="Created by">{owner}</td>
      <td data-label="Created">{dateTime(createdAt)}</td>
      <td class="end">
        <DialogButton label={`Revoke ${name}`} dialog={dialog}>
          Revoke
        </DialogButton>
      </td>
    </tr>
  );
}

function CreateDialog({ create, onClose }: { create: (name: string) => Promise<void>; onClose: () => void }) {
  const [name, setName] = useState('');
  return (
    <Confirm
      title="Create a kubeconfig"
      reason={name.trim() ? null : 'Enter a name.'}
      action={() => create(name.trim())}
      onClose={onClose}
    >
      <Field label="Name" hint="Where the file will be used, such as laptop." value={name} onInput={setName} autofocus />
    </Confirm>
  );
}

function DownloadDialog({ text, onClose }: { text: string; onClose: () => void }) {
  const download = () => {
    const link = document.createElement('a');
    link.href = `data:application/yaml;charset=utf-8,${encodeURIComponent(text)}`;
    link.download = 'kubeconfig.yaml';
    link.click();
  };
  return (
    <Dialog title="Save your kubeconfig" onClose={onClose}>
      <Notice kind="warn">Save the file now, and keep it secret. Bowline does not store it.</Notice>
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
