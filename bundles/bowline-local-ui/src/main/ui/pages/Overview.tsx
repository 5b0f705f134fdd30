import { leads } from '../cluster';
import { valuesOf } from '../config';
import { bytes, clock, many, sentence } from '../format';
import { hostNow } from '../http';
import { Button } from '../parts/Button';
import { Chip } from '../parts/Chip';
import { Icon, type IconName } from '../parts/Icon';
import { Link } from '../parts/Link';
import { PageHead } from '../parts/PageHead';
import { leaderOf, self, groupRole, siteProblems, useNow, useStore, write, type State } from '../store';
import { GroupAdminPrompt } from './access/Users';
import { ClusterTile } from './ClusterTile';
import { ResourceTable } from './hosts/Resources';
import { nextStep, synced, type Step } from './nextStep';
import { Tile } from './Tile';
import { Topology } from './Topology';

const TONES: Partial<Record<IconName, string>> = { warn: 'alarm', check: 'all-clear' };

export function Overview() {
  useNow(5000);
  const state = useStore();
  const step = nextStep(state);
  const problems = siteProblems(state);
  return (
    <>
      <PageHead title="Overview" />
      {(step.icon === 'warn' || problems.length === 0) && (
        <StepCard label="Next step" tone={TONES[step.icon] ?? 'advice'} step={step} />
      )}
      {problems.map(({ subject, reason: { detail, fix }, page, outage }) => (
        <StepCard
          key={subject}
          label={subject}
          tone={outage ? 'alarm' : 'caution'}
          step={{ icon: outage ? 'alert' : 'warn', title: sentence(detail), text: fix, path: page, action: 'Details' }}
        />
      ))}
      <GroupAdminPrompt />
      <News lines={state.news} />
      <div class="tiles">
        <GroupTile state={state} />
        <ContentTile state={state} />
        <ClusterTile state={state} />
        <VersionTile state={state} />
        <ClockTile state={state} />
      </div>
      <Topology hosts={state.hosts} />
      <ResourceTable />
    </>
  );
}

function News({ lines }: { lines: string[] }) {
  if (lines.length === 0) return null;
  return (
    <section class="card next-step" aria-labelledby="news-title">
      <div>
        <h2 id="news-title">Since your last visit</h2>
        {lines.map((line) => (
          <p>{line}</p>
        ))}
      </div>
      <Button onClick={() => write({ news: [] })}>Dismiss</Button>
    </section>
  );
}

function StepCard({ label, tone, step }: { label: string; tone: string; step: Step }) {
  return (
    <section class={`card next-step ${tone}`} aria-label={label}>
      <span class="emblem">
        <Icon name={step.icon} />
      </span>
      <div>
        <h2>{step.title}</h2>
        <p>{step.text}</p>
      </div>
      <Link class={step.icon === 'check' ? 'button' : 'button primary'} href={step.path}>
        {step.action} <Icon name="arrow" />
      </Link>
    </section>
  );
}

function GroupTile({ state }: { state: State }) {
  const unreachable = state.hosts.filter((host) => host.health.state === 'unreachable').length;
  const standalone = groupRole(state) === 'standalone';
  const blocked = standalone && state.link?.cannotLink;
  return (
    <Tile title="Group">
      <p class="figure">{standalone ? 'Standalone' : many(state.hosts.length, 'host')}</p>
      <p class="hint">{standalone ? 'not linked to any host' : `led by ${ledBy(state)}`}</p>
      {unreachable > 0 ? (
        <Chip tone="bad" icon="off" text={`${unreachable} unreachable`} />
      ) : blocked ? (
        <Chip tone="calm" text={blocked.title} />
      ) : (
        <Chip tone="good" icon="check" text={standalone ? 'Ready to be linked' : 'All reachable'} />
      )}
      <Tags tags={valuesOf(state.config, 'bowline.tags', 'tags')} />
    </Tile>
  );
}

function ledBy(state: State): string {
  const cluster = state.cluster?.cluster;
  if (!cluster || cluster.state === 'deleting') return leaderOf(state)?.name ?? 'an unknown leader';
  const names = cluster.nodes.filter(leads).map((node) => node.name);
  return names.length > 3 ? `any of ${names.length} control-plane nodes` : names.join(', ');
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

function ContentTile({ state }: { state: State }) {
  const all = synced(state) === state.hosts.length;
  return (
    <Tile title="Content">
      <p class="figure">{many(state.content.total, 'item')}</p>
      <p class="hint">{bytes(state.content.bytes)} in total</p>
      <Chip
        tone={all ? 'good' : 'busy'}
        icon={all ? 'check' : 'sync'}
        text={`Synced on ${synced(state)} of ${many(state.hosts.length, 'host')}`}
      />
    </Tile>
  );
}

function ClockTile({ state }: { state: State }) {
  const { hosts } = state;
  const wrong = hosts.filter((host) => host.clock);
  if (hosts.length < 2) return null;
  return (
    <Tile title="Clock">
      <p class="figure number">{clock(hostNow())}</p>
      <p class="hint">on this host</p>
      {wrong.length === 0 ? (
        <Chip tone="good" icon="check" text="Same on all hosts" />
      ) : wrong.length === 1 ? (
        <Chip tone="warn" icon="warn" text={`${wrong[0].name} is ${wrong[0].clock?.text}`} />
      ) : (
        <Chip tone="warn" icon="warn" text={`Differs on ${wrong.length} hosts`} />
      )}
    </Tile>
  );
}

function VersionTile({ state }: { state: State }) {
  const mine = self(state)?.version ?? '';
  const others = state.hosts.filter((host) => host.version !== mine).map((host) => host.name);
  const where = others.length > 3 ? many(others.length, 'host') : others.join(', ');
  return (
    <Tile title="Version">
      <p class="figure number">{mine}</p>
      <p class="hint">on this host</p>
      {state.hosts.length < 2 ? null : others.length === 0 ? (
        <Chip tone="good" icon="check" text="Same on all hosts" />
      ) : (
        <Chip tone="warn" icon="warn" text={`Differs on ${where}`} />
      )}
    </Tile>
  );
}
