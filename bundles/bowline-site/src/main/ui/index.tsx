import {
  Button,
  CancelOperation,
  Card,
  dateTime,
  Icon,
  Link,
  Loading,
  LongTable,
  Notice,
  PageHead,
  ProblemNotice,
  replace,
  sentence,
  UploadButton,
  url,
  useAgent,
  useGet,
  usePolled,
  useQuery,
  useQuorum,
  useRole,
  type Extension,
  type Items,
} from 'bowline';
import type { ApplyAttempt, ContentItem, Operation, SiteHistoryState, SitePackagesRow as Row } from 'rest';
import { APPLY, ApplyDialog } from './Apply';

const PAGE = '/site';
const RUNNING_POLL_MS = 2000;

const titleOf = (row: Row) => row.name.replace(':', ' ');

function SitePage() {
  const [list, failed] = usePolled<Items<Row>>('/site/packages');
  const [history, , reload] = usePolled<SiteHistoryState>(APPLY);
  const selected = useQuery('apply');
  const chosen = list?.items.find((row) => row.id === selected);
  const follower = useAgent().groupRole === 'follower' ? 'Use a leader of this site.' : null;
  const noQuorum = useQuorum();
  const running = history?.last?.result === 'running' ? 'Another site package is being applied.' : null;
  const blocked = useRole('deployer') ?? follower ?? noQuorum ?? running;
  return (
    <>
      <PageHead title="Site packages" lead="One file sets up or updates the whole site.">
        <UploadButton />
      </PageHead>
      <ProblemNotice problem={failed} />
      {history?.last && <Outcome attempt={history.last} reload={reload} />}
      <Card title="Uploaded packages" hint="Applying a package first shows a plan. It never removes an application or data.">
        {!list && !failed && <Loading text="Reading the packages" />}
        {list?.items.length === 0 && (
          <p class="hint">
            There are none yet. <code>bowline pack site.yaml</code> makes one on a computer with internet access.
          </p>
        )}
        {list && list.items.length > 0 && (
          <LongTable
            label="Site packages"
            columns={['Package', 'Uploaded']}
            actions
            items={list.items}
            textOf={titleOf}
            row={(row) => <PackageRow key={row.id} row={row} blocked={blocked} />}
          />
        )}
      </Card>
      <Downloads blocked={follower} />
      {chosen && <ApplyDialog source={chosen.id} title={titleOf(chosen)} after={reload} onClose={() => replace(PAGE)} />}
    </>
  );
}

function PackageRow({ row, blocked }: { row: Row; blocked: string | null }) {
  return (
    <tr>
      <th scope="row">{titleOf(row)}</th>
      <td data-label="Uploaded">{dateTime(row.addedAt)}</td>
      <td class="end">
        <Button label={`Apply ${titleOf(row)}`} reason={blocked} onClick={() => replace(`${PAGE}?apply=${row.id}`)}>
          Apply
        </Button>
      </td>
    </tr>
  );
}

/** Describes the last attempt. It says nothing about the site's health since then, so it is never green. */
function Outcome({ attempt, reload }: { attempt: ApplyAttempt; reload: () => Promise<unknown> }) {
  const { name, version, by, since, result, failure } = attempt;
  const title = `${name} ${version}`;
  if (result === 'running') return <Running title={title} id={attempt.operation} reload={reload} />;
  if (result === 'failed') {
    return (
      <Notice kind="bad">
        <strong>{title} was not applied completely</strong>
        <p>{sentence(failure)}</p>
        <p class="fix">
          The earlier steps remain in effect. Fix the cause and apply the package again, or download the receipt for
          whoever made the package.
        </p>
      </Notice>
    );
  }
  return (
    <Notice kind="info">
      <strong>{title} has been applied</strong>
      <p>
        It was started by {by} on {dateTime(since)}. Download the receipt to take the outcome home. The{' '}
        <Link href="/">Overview</Link> shows the site’s health.
      </p>
    </Notice>
  );
}

function Running({ title, id, reload }: { title: string; id: string; reload: () => Promise<unknown> }) {
  const [operation] = useGet<Operation>(`/operations/${id}`, RUNNING_POLL_MS);
  const step = operation?.steps[operation.steps.length - 1];
  return (
    <Card
      title={`Applying ${title}`}
      hint="This continues if you close the page, or if a host restarts."
      actions={operation?.cancelling && <CancelOperation operation={operation} after={reload} />}
    >
      {operation?.steps.slice(0, -1).map((done) => (
        <p key={done.title}>
          <Icon name={done.status === 'failed' ? 'cross' : 'check'} /> {done.title}
        </p>
      ))}
      <Loading text={step ? [step.title, step.status === 'pending' && step.message].filter(Boolean).join('. ') : 'Starting'} />
      {operation?.reason && <Notice kind="warn">{sentence(operation.reason.detail)}</Notice>}
    </Card>
  );
}

function Downloads({ blocked }: { blocked: string | null }) {
  const notOperator = useRole('operator');
  const notDeployer = useRole('deployer');
  const actions = (
    <>
      <Download path="/site/receipt" text="Download the receipt" reason={notOperator ?? blocked} />
      <Download path="/site/export" text="Export site.yaml" reason={notDeployer ?? blocked} />
    </>
  );
  return (
    <Card title="Take home" hint="Neither file contains secrets." actions={actions}>
      <p>
        The receipt is a small signed file with the last outcome, the versions, the health and the age of the backups. It
        also lists what the site has, so that the next package needs only the changes. <code>site.yaml</code> describes
        this site, as a starting point for its next package or for another site.
      </p>
    </Card>
  );
}

function Download({ path, text, reason }: { path: string; text: string; reason: string | null }) {
  if (reason) {
    return (
      <Button icon="download" reason={reason} onClick={() => {}}>
        {text}
      </Button>
    );
  }
  return (
    <a class="button" href={url(path)} download>
      <Icon name="download" />
      {text}
    </a>
  );
}

/** The name under which the content lists a site package. */
const SITE = /^bowline\.local\/sites\/([^:]+):(.+)$/;

function offers(item: ContentItem) {
  return item.images
    .flatMap((image) => image.names)
    .flatMap((name) => {
      const [, site, version] = SITE.exec(name) ?? [];
      const page = `${PAGE}?apply=${item.digest}`;
      return site ? [{ what: `the site package ${site} ${version}`, action: 'Review and apply', page }] : [];
    });
}

const HELP = {
  doc: 'site-packages',
  about:
    'A site package contains releases, settings, Kubernetes, applications and the backup schedule. Bowline compares ' +
    'the site with it, shows one plan, and carries that out in a safe order. It stops at the first failure.',
  commands: {
    'site:apply FILE': 'Upload and apply a site package',
    'site:export --receipt >FILE': 'Write a receipt',
    'site:export >site.yaml': 'Describe this site as a site file',
  },
};

export default {
  pages: [
    { order: 49, path: PAGE, title: 'Site packages', group: 'Administration', icon: 'flag', component: SitePage, help: HELP },
  ],
  offers,
  auditTitles: {
    'site.apply': 'Site package',
    'site.apply-cancel': 'Cancellation of a site package',
    'site.export': 'Export of the site file',
    'site.receipt': 'Receipt download',
  },
} satisfies Extension;
