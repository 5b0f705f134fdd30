import { useState } from 'preact/hooks';
import type { ContentItem, ImageSharing, Items } from '../../api';
import { bytes, shortDigest } from '../../format';
import { useGet } from '../../hooks';
import { Dialog } from '../../parts/Dialog';
import { ProblemNotice } from '../../parts/Notice';
import { Table } from '../../parts/Table';

const SHOWN = 3; // the number of image names shown per row

/** Shows the first few image names of a content item, as a button that opens the full list. */
export function ImageNames({ item }: { item: ContentItem }) {
  const [open, setOpen] = useState(false);
  const note = item.note ? <small class="image-note">{item.note}</small> : null;
  if (item.images.length === 0) return note;
  const names = item.images.flatMap(({ names, digest }) =>
    names.length > 0 ? names : [shortDigest(digest)],
  );
  const more = names.length > SHOWN ? ` and ${names.length - SHOWN} more` : '';
  return (
    <>
      <button type="button" class="image-names" aria-haspopup="dialog" onClick={() => setOpen(true)}>
        {names.slice(0, SHOWN).join(', ') + more}
      </button>
      {note}
      {open && <ImagesDialog item={item} onClose={() => setOpen(false)} />}
    </>
  );
}

function ImagesDialog({ item, onClose }: { item: ContentItem; onClose: () => void }) {
  const [sharing, failed] = useGet<Items<ImageSharing>>(`/images/${item.digest}`);
  const shared = new Map(sharing?.items.map(({ image, shared }) => [image.digest, bytes(shared)]));
  return (
    <Dialog wide title={`Images in ${item.name}`} onClose={onClose}>
      <ProblemNotice problem={failed} />
      <Table label="Images" class="images" columns={['Name', 'Platform', 'Size', 'Shared']}>
        {item.images.map((image) => (
          <tr key={image.digest}>
            <th scope="row">
              {image.names.join(', ') || 'No name'}
              <small class="digest">{image.digest}</small>
            </th>
            <td data-label="Platform">{image.platforms.join(', ') || 'Artifact'}</td>
            <td class="number" data-label="Size">{bytes(image.size)}</td>
            <td class="number" data-label="Shared">{shared.get(image.digest)}</td>
          </tr>
        ))}
      </Table>
      {item.images.some(({ converted }) => converted) && (
        <p class="hint">
          This archive has no image manifests, so its digests differ from those in the original registry.
          Pull by tag.
        </p>
      )}
    </Dialog>
  );
}
