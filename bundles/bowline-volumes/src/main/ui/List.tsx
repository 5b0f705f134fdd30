import {
  Button,
  bytes,
  Card,
  go,
  Link,
  Loading,
  LongTable,
  many,
  Notice,
  PageHead,
  sentence,
  StatusAge,
  StatusProblem,
  useRole,
  useStatus,
  withLocalTimes,
} from 'bowline';
import type { VolumeList } from 'rest';
import { NewestCopy, pageOf, sizeOf, State, type Volume } from './volume';

const MAX_REPEATS = 3;

/** One row for each claim. Its earlier volumes, its snapshots and its actions are on its own page. */
export function List() {
  const { status, failed, stale } = useStatus<VolumeList>('/volumes');
  const claims = byClaim(status?.items ?? []);
  const shared = sharedNote(claims.map(([volume]) => volume));
  return (
    <>
      <PageHead title="Volumes" lead="A volume stores the data of an application on one host." />
      <Card
        title="Protection"
        hint="Snapshots are copied to other hosts. If a host is lost, so are the changes since the newest copy."
        actions={<Link href="/config?setting=bowline.snapshots">Change the schedule</Link>}
      >
        <StatusProblem problem={failed} />
        {!status && !failed && <Loading text="Reading the volumes" />}
        {status && claims.length === 0 && <p>There are no volumes. An application creates them when you install it.</p>}
        {status && claims.length > 0 && (
          <>
            <dl class="facts">
              <StatusAge status={status} stale={stale} />
            </dl>
            {shared && <Notice kind="info">Note: {sentence(shared)}</Notice>}
            <LongTable
              label="Volumes"
              columns={['Volume', 'Host', 'Size', 'State', 'Newest copy']}
              actions
              items={claims}
              textOf={([volume]) => `${volume.claim} ${volume.hostName} ${volume.state}`}
              isUrgent={(volumes) => volumes.some((one) => one.problem)}
              row={(volumes) => <Row key={volumes[0].claim} volumes={volumes} stale={stale} shared={shared} />}
            />
          </>
        )}
      </Card>
      {status && status.deleted.length > 0 && (
        <Card title="Deleted volumes" hint="You can still restore them from their snapshots.">
          <ul>
            {status.deleted.map((claim) => (
              <li key={claim}>
                <Link href={pageOf(claim)}>{claim}</Link>
              </li>
            ))}
          </ul>
        </Card>
      )}
    </>
  );
}

/** Keeps the agent's order, in which a claim's current volume is first. */
function byClaim(volumes: Volume[]): Volume[][] {
  const found = new Map<string, Volume[]>();
  volumes.forEach((volume) => found.set(volume.claim, (found.get(volume.claim) ?? []).concat(volume)));
  return Array.from(found.values());
}

/** Returns a note that many volumes have, so that the page need not repeat it in each row. */
function sharedNote(volumes: Volume[]): string | undefined {
  const notes = volumes.map((volume) => volume.note).filter(Boolean);
  return notes.find((note) => notes.filter((other) => other === note).length > MAX_REPEATS);
}

function Row({ volumes, stale, shared }: { volumes: Volume[]; stale: boolean; shared: string | undefined }) {
  const [volume] = volumes;
  const { claim, state, newest, activity } = volume;
  const notDeployer = useRole('deployer');
  const problem = volumes.find((one) => one.problem)?.problem;
  return (
    <tr>
      <th scope="row">
        <Link href={pageOf(claim)}>{claim}</Link>
        {volumes.length > 1 && <small>and {many(volumes.length - 1, 'earlier volume')}</small>}
      </th>
      <td data-label="Host">{volume.hostName}</td>
      <td data-label="Size">
        {sizeOf(volume)}
        {volume.capacity > 0 && <span class="cell-why">of {bytes(volume.capacity)}</span>}
      </td>
      <td data-label="State">
        <State volume={volume.note === shared ? { ...volume, note: 'See the note above' } : volume} stale={stale} />
        {problem && <span class="cell-why">{sentence(withLocalTimes(problem.detail))}</span>}
      </td>
      <td data-label="Newest copy">
        <NewestCopy volume={volume} />
      </td>
      <td class="end">
        {state === 'unavailable' && newest && !activity && (
          <Button
            kind="primary"
            label={`Restore ${claim}`}
            reason={notDeployer}
            onClick={() => go(`${pageOf(claim)}&restore`)}
          >
            Restore
          </Button>
        )}
      </td>
    </tr>
  );
}
