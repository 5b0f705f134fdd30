import { STATE_WORDS } from '../cluster';
import { Chip } from '../parts/Chip';
import { Link } from '../parts/Link';
import { useStore, type State } from '../store';
import { hostsDone } from '../updates';

interface Work {
  path: string;
  text: string;
}

/** Shows the operations in progress anywhere in the group, each as a link to its page. */
export function Running() {
  return (
    <span class="running">
      {running(useStore()).map(({ path, text }) => (
        <Link key={path} href={path}>
          <Chip tone="busy" icon="sync" text={text} />
        </Link>
      ))}
    </span>
  );
}

function running({ link, updates, cluster }: State): Work[] {
  const found: Work[] = [];
  if (link?.last?.status === 'in-progress') {
    found.push({ path: '/hosts', text: 'Linking' });
  }
  const rollout = updates?.rollout;
  if (rollout?.state === 'running') {
    const text = `Updating: ${hostsDone(rollout)} of ${rollout.lanes.length}`;
    found.push({ path: '/updates', text });
  }
  const now = cluster?.cluster;
  if (now && now.state !== 'running' && now.state !== 'upgrade-stopped') {
    found.push({ path: '/cluster', text: `${now.name} is ${STATE_WORDS[now.state].toLowerCase()}` });
  }
  return found;
}
