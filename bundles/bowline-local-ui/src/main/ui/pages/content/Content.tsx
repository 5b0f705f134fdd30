import { useMemo, useState } from 'preact/hooks';
import type { ContentItem } from '../../api';
import { bytes, many } from '../../format';
import { Button } from '../../parts/Button';
import { Field } from '../../parts/Field';
import { Icon } from '../../parts/Icon';
import { PageHead } from '../../parts/PageHead';
import { Views, type View } from '../../parts/Views';
import { useStore } from '../../store';
import { cannotUpload } from './actions';
import { ContentList } from './ContentList';
import { DropZone } from './DropZone';
import { Matrix } from './Matrix';
import { OtherUploads } from './OtherUploads';
import { SyncTable } from './SyncTable';
import { UploadButton } from './UploadButton';
import { UploadList } from './UploadList';

const PAGE = 100; // rows per page; rendering thousands on every change would freeze the page

type ViewName = 'list' | 'matrix' | 'table';

const VIEWS: View<ViewName>[] = [
  ['list', 'List', 'list'],
  ['matrix', 'Matrix', 'grid'],
  ['table', 'Table', 'table'],
];

export function Content() {
  const state = useStore();
  const blocked = cannotUpload(state);
  const sizes = new Map(state.content.map((item) => [item.digest, item.size]));
  const size = [...sizes.values()].reduce((sum, one) => sum + one, 0);
  const lead =
    state.content.length > 0
      ? `${many(state.content.length, 'item')}, ${bytes(size)} in total. Content is synced to every linked host.`
      : 'Content uploaded on the leader is synced to every linked host.';
  return (
    <DropZone blocked={blocked}>
      <PageHead title="Content" lead={lead}>
        <UploadButton text="Upload" blocked={blocked} />
        <UploadButton text="Upload folder" blocked={blocked} folder />
      </PageHead>
      <UploadList />
      <OtherUploads />
      {state.content.length === 0 ? <Empty blocked={blocked} /> : <ContentItems all={state.content} />}
    </DropZone>
  );
}

function ContentItems({ all }: { all: ContentItem[] }) {
  const [view, setView] = useState<ViewName>('list');
  const [search, setSearch] = useState('');
  const [limit, setLimit] = useState(PAGE);
  const found = useMemo(
    () => all.filter(({ name }) => name.toLowerCase().includes(search.toLowerCase())),
    [all, search],
  );
  const content = useMemo(() => found.slice(0, limit), [found, limit]);
  return (
    <section class="card flush bundles" aria-label="Content items">
      <Views views={VIEWS} view={view} onView={setView} />
      {(all.length > PAGE || search !== '') && (
        <div class="filters">
          <Field label="Name contains" value={search} onInput={setSearch} />
          <span class="hint" role="status">
            Showing {content.length} of {found.length}
          </span>
        </div>
      )}
      {view === 'list' && <ContentList content={content} />}
      {view === 'matrix' && <Matrix content={content} />}
      {view === 'table' && <SyncTable content={content} />}
      {content.length < found.length && (
        <div class="more">
          <Button onClick={() => setLimit(limit + PAGE)}>Show more</Button>
        </div>
      )}
    </section>
  );
}

function Empty({ blocked }: { blocked: string | null }) {
  return (
    <section class="empty dashed">
      <span class="emblem">
        <Icon name="content" />
      </span>
      <h2>No content yet</h2>
      <p>
        {blocked
          ? `Content uploaded on the leader appears here. ${blocked}`
          : 'To add images, charts or any other files, click “Upload” or drop them anywhere on this page.'}
      </p>
    </section>
  );
}
