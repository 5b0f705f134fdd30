import { useState } from 'preact/hooks';
import { sentence, shortDigest } from '../../format';
import { because, Button } from '../../parts/Button';
import { Chip, Why } from '../../parts/Chip';
import { Icon } from '../../parts/Icon';
import { Table } from '../../parts/Table';
import { useStore, type State } from '../../store';
import type { Publisher, Release, Updates } from '../../updates';
import { missingRole } from './actions';
import { PartList } from './Parts';
import { PlanDialog } from './PlanDialog';

/** The name of Bowline's own releases; all others are plug-ins. */
const BOWLINE_RELEASE = 'bowline';
const COLUMNS = ['Release', 'Contents', 'Signed by', 'State'];

/** Lists the releases in the group's catalog, and whether this host accepts them. */
export function Releases({ updates }: { updates: Updates }) {
  const state = useStore();
  const [selected, select] = useState<Release | null>(null);
  if (updates.releases.length === 0) {
    return (
      <div class="empty small">
        <Icon name="updates" />
        <p>
          No releases yet. Build one with <code>bowline release</code>, sign it with{' '}
          <code>bowline sign</code>, and drop the file on this page on the leader.
        </p>
      </div>
    );
  }
  return (
    <>
      <Table label="Releases" columns={COLUMNS} actions>
        {updates.releases.map((release) => (
          <Row
            key={release.digest}
            release={release}
            updates={updates}
            onPlan={() => select(release)}
          />
        ))}
      </Table>
      <Trusted publishers={updates.publishers} />
      {selected && (
        <PlanDialog
          request={{ release: selected.digest }}
          title={titleOf(selected, state)}
          onClose={() => select(null)}
        />
      )}
    </>
  );
}

interface RowProps {
  release: Release;
  updates: Updates;
  onPlan: () => void;
}

function Row({ release, updates, onPlan }: RowProps) {
  const state = useStore();
  const title = titleOf(release, state);
  const syncing = isSyncing(release);
  return (
    <tr>
      <th scope="row" class="release">
        {title} {!release.wayBack && <span class="tag">no rollback</span>}
        <small class="digest" title={release.digest}>
          {shortDigest(release.digest)}
        </small>
        {!syncing && <small>sequence number {release.sequence}</small>}
      </th>
      <td>
        <PartList parts={release.parts} of={title} />
      </td>
      <td data-label="Signed by">{!syncing && <Signed release={release} />}</td>
      <td>
        <ReleaseState release={release} updates={updates} />
      </td>
      <td class="end">
        <Button
          kind={updates.cannotOrder || isCurrent(release) ? 'plain' : 'primary'}
          label={`Roll out ${title}`}
          reason={missingRole(state) ?? release.refused}
          onClick={onPlan}
        >
          Roll out
        </Button>
        {isCurrent(release) && release.name !== BOWLINE_RELEASE && <RemoveButton name={release.name} />}
      </td>
    </tr>
  );
}

function RemoveButton({ name }: { name: string }) {
  const [selected, select] = useState(false);
  return (
    <>
      {' '}
      <Button label={`Remove ${name}`} reason={missingRole(useStore())} onClick={() => select(true)}>
        Remove
      </Button>
      {selected && <PlanDialog request={{ remove: name }} title={name} onClose={() => select(false)} />}
    </>
  );
}

/** Lists the publishers that this host trusts. Their keys are installed by an operator, never synced from the group. */
function Trusted({ publishers }: { publishers: Publisher[] }) {
  if (publishers.length === 0) return null;
  return (
    <p class="hint inset table-foot">
      For releases, this host trusts{' '}
      {publishers.map((publisher, index) => (
        <>
          {index > 0 && ', '}
          <b>{publisher.name}</b> (key <code title={publisher.key}>{publisher.key.slice(0, 12)}…</code>)
        </>
      ))}
      .
    </p>
  );
}

/** Returns the release's name and version, or its file name if the manifest cannot be read yet. */
function titleOf(release: Release, { content }: State): string {
  if (release.name) return `${release.name} ${release.version}`;
  const item = content.items.find((one) => one.digest === release.digest);
  return item?.name ?? shortDigest(release.digest);
}

/** Shows the name of the key's publisher, or the start of the key if the publisher is unknown to this host. */
export function KeyName({ id, publishers }: { id: string; publishers: Publisher[] }) {
  const known = publishers.find((publisher) => publisher.key === id);
  return known ? (
    <span title={id}>{known.name}</span>
  ) : (
    <code title={id}>{id.slice(0, 12)}…</code>
  );
}

function Signed({ release }: { release: Release }) {
  const { updates } = useStore();
  if (release.signedBy) return <Chip tone="good" icon="shield" text={release.signedBy} />;
  return (
    <span class="cell">
      <Chip tone="bad" icon="cross" text={release.keys.length ? 'Unknown publisher' : 'Unsigned'} />
      <span class="cell-why">
        {release.keys.length > 0 ? 'Key ' : 'The release has no signature.'}
        {release.keys.map((key) => (
          <>
            <KeyName id={key} publishers={updates?.publishers ?? []} />{' '}
          </>
        ))}
      </span>
    </span>
  );
}

function ReleaseState({ release, updates }: { release: Release; updates: Updates }) {
  const { refused } = release;
  if (refused) {
    const reason = [refused.title, refused.detail].map(sentence).join(' ').trim();
    return (
      <span class="cell">
        {isSyncing(release) ? (
          <Chip tone="busy" icon="sync" text="Syncing" />
        ) : (
          <Chip tone="bad" icon="alert" text="Refused" />
        )}
        <Why cell={{ reason, fix: refused.fix }} />
      </span>
    );
  }
  if (isCurrent(release)) {
    return <Chip tone="good" icon="check" text="Current release" />;
  }
  const blocked = updates.cannotOrder;
  if (blocked) {
    return (
      <span class="cell">
        <Chip tone="calm" icon="clock" text="Blocked" />
        <span class="cell-why">{because(blocked)}</span>
      </span>
    );
  }
  return <Chip tone="accent" icon="flag" text="Ready to roll out" />;
}

const isSyncing = (release: Release) => release.refused?.code === 'content-not-here';

const isCurrent = (release: Release) =>
  release.parts.length > 0 && release.parts.every((part) => part.now === part.version);
