import {
  bytes,
  Card,
  Chip,
  Confirm,
  DialogButton,
  Field,
  ProblemNotice,
  remove,
  Table,
  useGet,
  usePolled,
  useRole,
  useState,
  type Items,
  type Tone,
} from 'bowline';
import type { KubernetesVolumesVolumeRow as Volume } from 'rest';

const PATH = '/kubernetes/volumes';

/** The colour and text of each state, and why a volume in that state cannot be deleted. */
const STATES: Record<string, [Tone, string, string | null]> = {
  bound: ['accent', 'Bound', 'Uninstall the application and delete its PersistentVolumeClaim first.'],
  reserved: ['accent', 'Reserved', 'Wait for the restore or move to finish.'],
  released: ['calm', 'Released', null],
  detached: ['calm', 'Detached', null],
  unknown: ['calm', 'Unknown', 'This host cannot check whether the volume is in use.'],
};

/** Without a Kubernetes cluster, no volume can be created, so one request shows whether there is anything to poll. */
export function RemainingVolumes() {
  const [volumes] = useGet<Items<Volume>>(PATH);
  return volumes?.items.length ? <VolumesCard /> : null;
}

export function VolumesCard() {
  const [volumes, failed, reload] = usePolled<Items<Volume>>(PATH);
  const notDeployer = useRole('deployer');
  if (!failed && !volumes?.items.length) return null;
  return (
    <Card title="Volumes" hint="Each volume is stored on one host, and is kept until you delete it here.">
      <ProblemNotice problem={failed} />
      <Table label="Volumes on all hosts" columns={['Claim', 'Host', 'Size', 'State']} actions>
        {volumes?.items.map((volume) => {
          const [tone, text, inUse] = STATES[failed ? 'unknown' : volume.state];
          return (
            <tr key={`${volume.host} ${volume.name}`}>
              <th scope="row">
                {volume.claim}
                <p class="hint">{volume.name}</p>
              </th>
              <td data-label="Host">{volume.hostName}</td>
              <td data-label="Size">{volume.bytes ? bytes(volume.bytes) : 'Unknown'}</td>
              <td data-label="State">
                <Chip tone={tone} text={text} />
              </td>
              <td class="end">
                <DialogButton
                  icon="trash"
                  label={`Delete the volume of ${volume.claim} on ${volume.hostName}`}
                  reason={notDeployer ?? inUse}
                  dialog={(close) => <DeleteDialog volume={volume} onDeleted={reload} onClose={close} />}
                >
                  Delete
                </DialogButton>
              </td>
            </tr>
          );
        })}
      </Table>
    </Card>
  );
}

interface Props {
  volume: Volume;
  onDeleted: () => Promise<void>;
  onClose: () => void;
}

function DeleteDialog({ volume, onDeleted, onClose }: Props) {
  const [typed, setTyped] = useState('');
  const confirm = typed.trim();
  return (
    <Confirm
      title={`Delete the volume of ${volume.claim}?`}
      danger
      reason={confirm === volume.claim ? null : 'Type the name of the claim.'}
      action={() => remove(`${PATH}/${volume.name}?confirm=${encodeURIComponent(confirm)}`).then(onDeleted)}
      onClose={onClose}
    >
      <p>
        This erases all of the volume's data on {volume.hostName}. Any snapshots of it are kept.
      </p>
      <Field label={`Type “${volume.claim}” to confirm`} value={typed} onInput={setTyped} autofocus />
    </Confirm>
  );
}
