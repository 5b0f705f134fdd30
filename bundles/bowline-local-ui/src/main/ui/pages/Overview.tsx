import { useState } from 'preact/hooks';
import type { SiteStatus } from 'rest';
import { valuesOf } from '../config';
import { at, sentence } from '../format';
import { useChange, useStatus } from '../hooks';
import { Button } from '../parts/Button';
import { Notice } from '../parts/Notice';
import { PageHead } from '../parts/PageHead';
import { groupRole, leaderOf, siteProblems, useNow, useStore, write, type State } from '../store';
import { AreaTiles } from './AreaTiles';
import { AfterTheft } from './cluster/Cluster';
import { LinkDialog } from './hosts/LinkDialog';
import { Banner } from './overview/Banner';
import { Checklist } from './overview/Checklist';
import { IncidentBanner, incidentsOf } from './overview/Incidents';

export function Overview() {
  useNow(5000);
  const state = useStore();
  const [linking, setLinking] = useState(false);
  const { status, failed, stale } = useSiteStatus(state);
  const incidents = incidentsOf(state, status?.incidents ?? []);
  const allClear = incidents.length === 0 && status !== null && !stale && CALM_STATES.includes(status.state);
  const cluster = state.cluster?.cluster;
  return (
    <>
      <PageHead title="Overview" lead={allClear && cluster && VERDICTS[status.state]}>
        <Tags tags={valuesOf(state.config, 'bowline.tags', 'tags')} />
      </PageHead>
      {incidents.map((incident) => (
        <IncidentBanner key={incident.subject} incident={incident} />
      ))}
      {failed && <Notice kind="warn">The status of the site is unknown. {sentence(failed.title)}</Notice>}
      {cluster && cluster.afterTheft.length > 0 && <AfterTheft cluster={cluster} />}
      {allClear && groupRole(state) === 'follower' && <Following state={state} />}
      {status && !incidents.some((incident) => incident.outage) && (
        <Checklist areas={status.areas} onLink={() => setLinking(true)} />
      )}
      <News lines={state.news} />
      {status && <AreaTiles areas={status.areas} stale={stale} />}
      {linking && <LinkDialog onClose={() => setLinking(false)} />}
    </>
  );
}

const CALM_STATES: SiteStatus['state'][] = ['none', 'ok', 'stopped', 'busy'];

const VERDICTS: Partial<Record<SiteStatus['state'], string>> = {
  ok: 'The site is healthy.',
  stopped: 'The site is healthy, but an application has been stopped.',
  busy: 'A change is in progress.',
};

/** Sends the user to the leader, because a follower accepts no uploads and no changes of the site. */
function Following({ state }: { state: State }) {
  const leader = leaderOf(state);
  const button = leader && (
    <a class="button" href={at(leader.addresses[0], leader.uiPort)}>
      Open {leader.name}
    </a>
  );
  return (
    <Banner label="Leader" tone="all-clear" icon="check" title={`Linked to ${leader?.name ?? 'its leader'}`} action={button}>
      <p>No action is needed on this host. Uploads and changes are made on the leader, and synced automatically.</p>
    </Banner>
  );
}

/** Polls the status, and also reloads it as soon as the event stream reports a change that affects it. */
function useSiteStatus(state: State) {
  const polled = useStatus<SiteStatus>('/site-status');
  const cluster = state.cluster?.cluster;
  const inputs = JSON.stringify([
    state.hosts.map((host) => [host.health.state, host.content.state]),
    [cluster?.state, cluster?.degraded, state.updates?.rollout?.state],
    siteProblems(state).map((problem) => [problem.subject, problem.outage]),
  ]);
  useChange(inputs, polled.reload);
  return polled;
}

function News({ lines }: { lines: string[] }) {
  if (lines.length === 0) return null;
  const title = 'Since your last visit';
  const dismiss = <Button onClick={() => write({ news: [] })}>Dismiss</Button>;
  return (
    <Banner label={title} tone="advice" icon="activity" title={title} action={dismiss}>
      {lines.map((line) => (
        <p>{line}</p>
      ))}
    </Banner>
  );
}

/** The tags that distinguish this group from others. */
function Tags({ tags }: { tags: string[] }) {
  if (tags.length === 0) return null;
  return (
    <p class="tags">
      {tags.map((tag) => (
        <span class="tag">{tag}</span>
      ))}
    </p>
  );
}
