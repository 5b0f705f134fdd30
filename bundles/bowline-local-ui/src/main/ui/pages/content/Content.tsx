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

const PAGE = 100; // rows; drawing thousands at each change would stall the page

type Way = 'list' | 'matrix' | 'table';

const VIEWS: View<Way>[] = [
  ['list', 'List', 'list'],
  ['matrix', 'Matrix', 'grid'],
  ['table', 'Table', 'table'],
];

export function Content() {
  const state = useStore();
  const closed = cannotUpload(state);
  const sizes = new Map(state.content.map((item) => [item.digest, item.size]));
  const size = [...sizes.values()].reduce((sum, one) => sum + one, 0);
  const lead =
    state.content.length > 0
      ? `${many(state.content.length, 'bundle')}, ${bytes(size)} in all, wanted on every host of the group.`
      : 'What is uploaded on the leader reaches every host of the group.';
  return (
    <DropZone closed={closed}>
      <PageHead title="Content" lead={lead}>
        <UploadButton text="Upload" closed={closed} />
        <UploadButton text="Upload folder" closed={closed} folder />
      </PageHead>
      <UploadList />
      <OtherUploads />
      {state.content.length === 0 ? <Empty closed={closed} /> : <Bundles all={state.content} />}
    </DropZone>
  );
}

function Bundles({ all }: { all: ContentItem[] }) {
  const [view, setView] = useState<Way>('list');
  const [search, setSearch] = useState('');
  const [most, setMost] = useState(PAGE);
  const found = useMemo(
    () => all.filter(({ name }) => name.toLowerCase().includes(search.toLowerCase())),
    [all, search],
  );
  const content = useMemo(() => found.slice(0, most), [found, most]);
  return (
    <section class="card flush bundles" aria-label="Content bundles">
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
          <Button onClick={() => setMost(most + PAGE)}>Show more</Button>
        </div>
      )}
    </section>
  );
}

function Empty({ closed }: { closed: string | null }) {
  return (
    <section class="empty dashed">
      <span class="emblem">
        <Icon name="content" />
      </span>
      <h2>No content yet</h2>
      <p>
        {closed
          ? `What is uploaded on the leader appears here. ${closed}`
          : 'Drop files or folders anywhere on this page, or click Upload: images, charts, or any other file.'}
      </p>
    </section>
  );
}
