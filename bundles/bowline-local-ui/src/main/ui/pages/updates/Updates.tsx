import { useState } from 'preact/hooks';
import { valuesOf } from '../../config';
import { many, sentence } from '../../format';
import { Notice, ProblemNotice } from '../../parts/Notice';
import { PageHead } from '../../parts/PageHead';
import { Views, type View } from '../../parts/Views';
import { useSubject } from '../../topic';
import { useStore } from '../../store';
import { AGENT, featuresWanted, type Updates as UpdatesView } from '../../updates';
import { cannotUpload } from '../content/actions';
import { DropZone } from '../content/DropZone';
import { UploadButton } from '../content/UploadButton';
import { UploadList } from '../content/UploadList';
import { Bundles } from './Bundles';
import { FreezeButton, Frozen } from './Freeze';
import { History } from './History';
import { Releases } from './Releases';
import { RolloutCard } from './RolloutCard';
import { Versions } from './Versions';

type Way = 'releases' | 'versions' | 'bundles' | 'history';

const VIEWS: View<Way>[] = [
  ['releases', 'Releases', 'updates'],
  ['versions', 'Versions', 'table'],
  ['bundles', 'Bundles', 'grid'],
  ['history', 'History', 'activity'],
];

/** What code runs on which host, and how it is replaced. */
export function Updates() {
  const state = useStore();
  const { updates } = state;
  const [view, setView] = useState<Way>('releases');
  const failed = useSubject('updates', updates !== null);
  const closed = cannotUpload(state);
  return (
    <DropZone closed={closed}>
      <PageHead title="Updates" lead={updates ? summary(updates) : 'What code runs on which host.'}>
        {updates && <FreezeButton />}
        {updates && <UploadButton text="Add release" closed={closed} />}
      </PageHead>
      {!updates && <ProblemNotice problem={failed} />}
      <Frozen />
      {updates && <NoPublisher updates={updates} />}
      {updates?.rollout && <RolloutCard rollout={updates.rollout} />}
      <UploadList />
      {updates && (
        <section class="card flush" aria-label="Code of the group">
          <Views views={VIEWS} view={view} onView={setView} />
          {view === 'releases' && <Releases updates={updates} />}
          {view === 'versions' && <Versions updates={updates} />}
          {view === 'bundles' && <Bundles />}
          {view === 'history' && <History updates={updates} />}
        </section>
      )}
    </DropZone>
  );
}

function summary(updates: UpdatesView): string {
  const { rollout, hosts } = updates;
  if (rollout?.state === 'running') return `${rollout.title} is on its way to the hosts.`;
  const have = hosts.filter((host) => host.upToDate).length;
  const those = `${have} of ${many(hosts.length, 'host')} ${have === 1 ? 'does' : 'do'}`;
  return `The hosts shall run ${wanted(updates)}; ${those}.`;
}

function wanted(updates: UpdatesView): string {
  const agent = updates.wanted[AGENT];
  const count = featuresWanted(updates).length;
  if (count === 0) return agent ? `the agent ${agent}` : 'their product as it was unpacked';
  const beyond = `${many(count, 'feature')} beyond`;
  return agent ? `the agent ${agent} and ${beyond} it` : `${beyond} their product`;
}

function NoPublisher({ updates }: { updates: UpdatesView }) {
  const { config } = useStore();
  if (updates.publishers.length > 0) return null;
  const why = updates.cannotOrder; // anything else that forbids orders hides these two
  const barred = why?.code === 'publisher-unknown' ? why.detail : null;
  const narrowed = valuesOf(config, 'bowline.publishers', 'keys').length > 0;
  if (barred || (narrowed && why?.code !== 'no-publisher-key')) {
    return (
      <Notice kind="warn">
        <strong>The group trusts no publisher whose key this host has</strong>
        <p>{sentence(barred ?? 'This host has none of the keys that the group’s settings name')}</p>
        <p class="fix">Look at Trusted publishers on the Configuration page.</p>
      </Notice>
    );
  }
  return (
    <Notice kind="info">
      <strong>This host trusts no publisher yet, so it installs no release</strong>
      <p>A release must be signed by a publisher whose key the operator put on every host.</p>
      <p class="fix">
        Copy the publisher’s public key to <code>etc/publishers/NAME.pem</code> in the folder of
        each agent.
      </p>
    </Notice>
  );
}
