import {
  Chip,
  Dialog,
  DialogButton,
  ProblemNotice,
  Table,
  usePolled,
  type Extension,
  type Items,
  type Tone,
} from 'bowline';
import type { GroupTimeRow as Row } from 'rest';

const SOURCES: Record<Row['source']['kind'], [Tone, string]> = {
  ntp: ['good', 'NTP server'],
  leaders: ['good', 'Leaders'],
  'own-clock': ['warn', 'Own clock'],
  unknown: ['calm', 'Unknown'],
};

function TimeButton() {
  return (
    <DialogButton icon="clock" dialog={(close) => <TimeDialog onClose={close} />}>
      Time sources
    </DialogButton>
  );
}

/** Shows where each host's time comes from. */
function TimeDialog({ onClose }: { onClose: () => void }) {
  const [found, failed] = usePolled<Items<Row>>('/time');
  return (
    <Dialog wide title="Time sources" onClose={onClose}>
      <p>If no time server is set, the hosts that Bowline manages take their time from the leaders.</p>
      <ProblemNotice problem={failed} />
      {found && !failed && (
        <Table label="Time source of each host" columns={['Host', 'Source', 'Details']}>
          {found.items.map(({ host, name, source, clock }) => (
            <tr key={host}>
              <th scope="row" class="number">{name}</th>
              <td>
                <Chip tone={clock ? 'warn' : SOURCES[source.kind][0]} text={SOURCES[source.kind][1]} />
              </td>
              <td>
                {clock && `The clock is ${clock.text}. `}
                {source.detail}
              </td>
            </tr>
          ))}
        </Table>
      )}
    </Dialog>
  );
}

const HELP = { doc: 'time', commands: { 'site:time': 'Show where each host’s time comes from' } };

export default {
  buttons: [{ page: '/config', component: TimeButton, help: HELP }],
  auditTitles: { 'time.step': 'Clock set', 'time.slew': 'Gradual correction of the clock' },
} satisfies Extension;
