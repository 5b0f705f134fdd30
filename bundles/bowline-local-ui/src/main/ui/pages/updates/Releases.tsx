import { useState } from 'preact/hooks';
import { sentence, shortDigest } from '../../format';
import { because, Button } from '../../parts/Button';
import { Chip, Why } from '../../parts/Chip';
import { Icon } from '../../parts/Icon';
import { Table } from '../../parts/Table';
import { useStore, type State } from '../../store';
import type { Publisher, Release, Updates } from '../../updates';
import { notYours } from './actions';
import { PartList } from './Parts';
import { PlanDialog } from './PlanDialog';

/** The name of Bowline's own releases; all others are plug-ins. */
const PRODUCT_LINE = 'bowline';
const COLUMNS = ['Release', 'Brings', 'Signed by', 'State'];

/** The releases among the group's content, and whether this host accepts them. */
export function Releases({ updates }: { updates: Updates }) {
  const state = useStore();
  const [asked, ask] = useState<Release | null>(null);
  if (updates.releases.length === 0) {
    return (
      <div class="empty small">
        <Icon name="updates" />
        <p>
          No release is here yet. Make one with <code>bin/bowline release</code>, sign it with{' '}
          <code>bin/bowline sign</code>, and drop the file on this page of the leader.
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
            onPlan={() => ask(release)}
          />
        ))}
      </Table>
      <Trusted publishers={updates.publishers} />
      {asked && (
        <PlanDialog
          asked={{ release: asked.digest }}
          title={titleOf(asked, state)}
          onClose={() => ask(null)}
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
  const coming = isComing(release);
  return (
    <tr>
      <th scope="row" class="release">
        {title} {!release.wayBack && <span class="tag">no way back</span>}
        <small class="digest" title={release.digest}>
          {shortDigest(release.digest)}
        </small>
        {!coming && <small>number {release.sequence} of its line</small>}
      </th>
      <td>
        <PartList parts={release.parts} of={title} />
      </td>
      <td data-label="Signed by">{!coming && <Signed release={release} />}</td>
      <td>
        <ReleaseState release={release} updates={updates} />
      </td>
      <td class="end">
        <Button
          kind={updates.cannotOrder || isWanted(release) ? 'plain' : 'primary'}
          label={`Roll out ${title}`}
          reason={notYours(state) ?? release.refused}
          onClick={onPlan}
        >
          Roll out
        </Button>
        {isWanted(release) && release.name !== PRODUCT_LINE && <RemoveButton name={release.name} />}
      </td>
    </tr>
  );
}

function RemoveButton({ name }: { name: string }) {
  const [asked, ask] = useState(false);
  return (
    <>
      {' '}
      <Button label={`Remove ${name}`} reason={notYours(useStore())} onClick={() => ask(true)}>
        Remove
      </Button>
      {asked && <PlanDialog asked={{ remove: name }} title={name} onClose={() => ask(false)} />}
    </>
  );
}

/** Whose signatures count here: installed by the operator, never delivered by the group. */
function Trusted({ publishers }: { publishers: Publisher[] }) {
  if (publishers.length === 0) return null;
  return (
    <p class="hint inset table-foot">
      This host trusts{' '}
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

/** Its file's name until its manifest can be read. */
function titleOf(release: Release, { content }: State): string {
  if (release.name) return `${release.name} ${release.version}`;
  const item = content.find((one) => one.digest === release.digest);
  return item?.name ?? shortDigest(release.digest);
}

/** A key by the name of its publisher on this host, else by its first digits. */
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
      <Chip tone="bad" icon="cross" text={release.keys.length ? 'Nobody known' : 'Nobody'} />
      <span class="cell-why">
        {release.keys.length > 0 ? 'Key ' : 'It has no signature.'}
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
        {isComing(release) ? (
          <Chip tone="busy" icon="sync" text="On its way" />
        ) : (
          <Chip tone="bad" icon="alert" text="Refused" />
        )}
        <Why cell={{ reason, fix: refused.fix }} />
      </span>
    );
  }
  if (isWanted(release)) {
    return <Chip tone="good" icon="check" text="The group’s release" />;
  }
  const closed = updates.cannotOrder;
  if (closed) {
    return (
      <span class="cell">
        <Chip tone="calm" icon="clock" text="Not now" />
        <span class="cell-why">{because(closed)}</span>
      </span>
    );
  }
  return <Chip tone="accent" icon="flag" text="Can be rolled out" />;
}

const isComing = (release: Release) => release.refused?.code === 'content-not-here';

const isWanted = (release: Release) =>
  release.parts.length > 0 && release.parts.every((part) => part.now === part.version);
