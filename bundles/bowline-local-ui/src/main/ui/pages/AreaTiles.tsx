import type { AreaSummary } from 'rest';
import { withLocalTimes } from '../format';
import { Chip, type Tone } from '../parts/Chip';
import type { IconName } from '../parts/Icon';
import { Link } from '../parts/Link';

const AREAS: Record<AreaSummary['area'], { title: string; page: string }> = {
  applications: { title: 'Applications', page: '/applications' },
  hosts: { title: 'Hosts', page: '/hosts' },
  cluster: { title: 'Cluster', page: '/cluster' },
  'data-protection': { title: 'Data protection', page: '/volumes' },
  backups: { title: 'Backups', page: '/backups' },
};

const LOOKS: Record<AreaSummary['state'], [Tone, IconName]> = {
  none: ['calm', 'info'],
  ok: ['good', 'check'],
  stopped: ['calm', 'pause'],
  busy: ['busy', 'sync'],
  warning: ['warn', 'warn'],
  unknown: ['warn', 'warn'],
  down: ['bad', 'alert'],
};

/** One tile for each area of the site. If `stale` is true, the figures are only the last known ones. */
export function AreaTiles({ areas, stale }: { areas: AreaSummary[]; stale: boolean }) {
  return (
    <div class="tiles">
      {areas.map(({ area, state, figure, label, detail }) => {
        const { title, page } = AREAS[area];
        const [tone, icon] = LOOKS[stale ? 'unknown' : state];
        return (
          <section key={area} class="card tile" aria-label={`Summary: ${title}`}>
            <h2>
              <Link href={page}>{title}</Link>
            </h2>
            <p class="figure">{figure}</p>
            <Chip tone={tone} icon={icon} text={stale ? 'Unknown' : label} />
            <p class="hint" title={withLocalTimes(detail)}>
              {withLocalTimes(detail)}
            </p>
          </section>
        );
      })}
    </div>
  );
}
