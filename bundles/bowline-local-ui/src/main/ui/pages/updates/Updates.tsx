import { useState } from 'preact/hooks';
import { valuesOf } from '../../config';
import { many, sentence } from '../../format';
import { Link } from '../../parts/Link';
import { Notice, ProblemNotice } from '../../parts/Notice';
import { PageHead } from '../../parts/PageHead';
import { Views, type View } from '../../parts/Views';
import { useSubject } from '../../topic';
import { useStore } from '../../store';
import { AGENT, desiredFeatures, type Updates as UpdatesView } from '../../updates';
import { UploadButton } from '../content/UploadButton';
import { FreezeButton, Frozen } from './Freeze';
import { History } from './History';
import { Releases } from './Releases';
import { RolloutCard } from './RolloutCard';
import { Versions } from './Versions';

type ViewName = 'releases' | 'versions' | 'history';

const VIEWS: View<ViewName>[] = [
  ['releases', 'Releases', 'updates'],
  ['versions', 'Versions', 'table'],
  ['history', 'History', 'activity'],
];

/** The Updates page: releases, rollouts, and the versions that each host runs. */
export function Updates() {
  const { updates } = useStore();
  const [view, setView] = useState<ViewName>('releases');
  const failed = useSubject('updates', updates !== null);
  return (
    <>
      <PageHead title="Updates" lead={updates && summary(updates)}>
        {updates && <FreezeButton />}
        {updates && <UploadButton />}
      </PageHead>
      {!updates && <ProblemNotice problem={failed} />}
      <p class="hint page-note">
        These are updates of Bowline itself. Upgrade Kubernetes on the <Link href="/cluster">Cluster page</Link>, and an
        application on its own page.
      </p>
      <Frozen />
      {updates && <NoPublisher updates={updates} />}
      {updates?.rollout && <RolloutCard rollout={updates.rollout} />}
      {updates && (
        <section class="card flush" aria-label="Releases and versions">
          <Views views={VIEWS} view={view} onView={setView} />
          {view === 'releases' && <Releases updates={updates} />}
          {view === 'versions' && <Versions updates={updates} />}
          {view === 'history' && <History updates={updates} />}
        </section>
      )}
    </>
  );
}

function summary(updates: UpdatesView): string {
  const { rollout, hosts } = updates;
  if (rollout?.state === 'running') return `${rollout.title} is being rolled out.`;
  const have = hosts.filter((host) => host.upToDate).length;
  return `${have} of ${many(hosts.length, 'host')} ${have === 1 ? 'is' : 'are'} up to date${desired(updates)}.`;
}

function desired(updates: UpdatesView): string {
  const agent = updates.wanted[AGENT];
  const count = desiredFeatures(updates).length;
  const features = count > 0 && many(count, 'updated or added feature');
  const parts = [agent && `agent ${agent}`, features].filter(Boolean);
  return parts.length > 0 ? ` (${parts.join(', ')})` : '';
}

function NoPublisher({ updates }: { updates: UpdatesView }) {
  const { config } = useStore();
  if (updates.publishers.length > 0) return null;
  const refusal = updates.cannotOrder; // any other reason for blocking rollouts overrides these two
  const barred = refusal?.code === 'publisher-unknown' ? refusal.detail : null;
  const narrowed = valuesOf(config, 'bowline.publishers', 'keys').length > 0;
  if (barred || (narrowed && refusal?.code !== 'no-publisher-key')) {
    return (
      <Notice kind="warn">
        <strong>This host has no key for any of the site’s trusted publishers</strong>
        <p>{sentence(barred ?? 'This host has none of the keys listed in the site’s settings')}</p>
        <p class="fix">Check “Trusted publishers” on the Configuration page.</p>
      </Notice>
    );
  }
  return (
    <Notice kind="info">
      <strong>This host has no trusted publisher, so it cannot install releases</strong>
      <p>A release must be signed by a publisher whose key is installed on every host.</p>
      <p class="fix">
        Copy the publisher’s public key to <code>etc/publishers/NAME.pem</code> in the base directory of
        each agent.
      </p>
    </Notice>
  );
}
