import { Chip, Link, LongTable, sentence, Table, type Tone } from 'bowline';
import type { ApplicationStatus as Application } from 'rest';
import { isInstalled, pagePath, qualifiedName } from './context';

interface Props {
  application: Application;
  stale: boolean;
}

const HEALTH: Record<Application['health'], [Tone, string]> = {
  healthy: ['good', 'Healthy'],
  degraded: ['warn', 'Degraded'],
  down: ['bad', 'Down'],
  unknown: ['calm', 'Unknown'],
  pending: ['busy', 'In progress'],
  stopped: ['calm', 'Stopped'],
  'not-installed': ['calm', 'Not installed'],
};

/** Whether the application's pods and workloads are only the last known ones. */
export const isUnknown = ({ application, stale }: Props) => stale || application.health === 'unknown';

export function Health({ application, stale }: Props) {
  const [tone, text] = HEALTH[stale ? 'unknown' : application.health];
  return <Chip tone={tone} text={text} />;
}

/** The text for a missing value, which does not exist or has not been read yet. */
export const absent = ({ health }: Application) => (health === 'unknown' ? 'Unknown' : 'None');

export function readiness(props: Props) {
  const { ready, desired } = props.application;
  if (isUnknown(props)) return 'Unknown';
  return isInstalled(props.application) && desired > 0 ? `${ready} of ${desired} ready` : 'None';
}

const isWeb = (url: string) => /^https?:\/\//.test(url);

const needsDns = (url: string) => isWeb(url) && !/^https?:\/\/[\d.]+(:|\/|$)/.test(url);

/** Only web addresses become links, because a chart can influence the URL. */
export function Links({ application }: { application: Application }) {
  const link = (url: string) => (
    <a href={url} target="_blank" rel="noreferrer">
      {url}
    </a>
  );
  return (
    <>
      {application.links.map(({ service, url }) => (
        <p>
          {isWeb(url) && application.health !== 'stopped' ? link(url) : <code>{url}</code>}{' '}
          {!isWeb(url) && <span class="hint">{service}</span>}
          {needsDns(url) && (
            <Link class="hint" href="/docs/ingress">
              (needs DNS)
            </Link>
          )}
        </p>
      ))}
      {application.links.length === 0 && absent(application)}
    </>
  );
}

const COLUMNS = ['Application', 'Version', 'Health', 'Pods', 'Links'];
const SUMMARY_ROWS = 5;

const needsAttention = (one: Application) =>
  one.problems.length > 0 || one.lastFailure !== '' || one.activity !== '' || one.health === 'pending';

interface TableProps {
  applications: Application[];
  stale: boolean;
}

export function ApplicationTable({ applications, stale }: TableProps) {
  return (
    <LongTable
      label="Applications"
      columns={COLUMNS}
      items={applications}
      textOf={(one) => `${qualifiedName(one)} ${one.chart} ${HEALTH[one.health][1]}`}
      isUrgent={needsAttention}
      row={(one) => <Row key={one.id} application={one} stale={stale} cause={one.problems[0]?.detail} />}
    />
  );
}

/** A few applications, for the Overview. Its incidents already explain the problems. */
export function SummaryTable({ applications, stale }: TableProps) {
  const sorted = applications.filter(needsAttention).concat(applications.filter((one) => !needsAttention(one)));
  return (
    <Table label="Applications" columns={COLUMNS}>
      {sorted.slice(0, SUMMARY_ROWS).map((one) => (
        <Row key={one.id} application={one} stale={stale} />
      ))}
    </Table>
  );
}

function Row({ application, stale, cause }: Props & { cause?: string }) {
  const { id, version, health, activity, lastFailure, operation } = application;
  return (
    <tr>
      <th scope="row">
        <Link href={pagePath(id)}>{id}</Link>
      </th>
      <td data-label="Version">{version || absent(application)}</td>
      <td data-label="Health">
        <span class="cell">
          {(health !== 'pending' || stale) && <Health application={application} stale={stale} />}
          {activity && !stale && <Chip tone="busy" icon="sync" text={activity} />}
          {lastFailure && !operation && <Chip tone="warn" icon="warn" text="The last operation failed" />}
          {cause && <span class="cell-why">{sentence(cause)}</span>}
        </span>
      </td>
      <td data-label="Pods">{readiness({ application, stale })}</td>
      <td data-label="Links">
        <Links application={application} />
      </td>
    </tr>
  );
}
