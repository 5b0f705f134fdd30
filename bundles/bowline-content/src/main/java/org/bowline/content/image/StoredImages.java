package org.bowline.content.image;

import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.api.content.CatalogItem;
import org.bowline.api.content.ContentStore;
import org.bowline.api.content.Digest;
import org.bowline.api.content.Image;
import org.bowline.api.content.Images;
import org.bowline.api.group.Entry;
import org.bowline.content.catalog.ContentSlice;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads an archive when it is first asked for, and remembers where its blobs lie for as long as it is on this disk. */
@Component
public final class StoredImages implements Images {

    private static final Logger LOG = LoggerFactory.getLogger(StoredImages.class);

    private final ContentStore store;
    private final ContentSlice listing;
    private final Map<Digest, ImageArchive> opened = new ConcurrentHashMap<>(); // changed under this

    @Activate
    public StoredImages(@Reference ContentStore store, @Reference ContentSlice listing) {
        this.store = store;
        this.listing = listing;
    }

    @Override
    public List<CatalogItem> archives() {
        return listing.all().values().stream()
                .filter(entry -> !entry.value().images().isEmpty())
                .sorted(Comparator.comparingLong(
                                (Entry<CatalogItem> entry) -> entry.value().precedence())
                        .thenComparingLong(Entry::revision)
                        .reversed()
                        .thenComparing(entry -> entry.value().digest()))
                .map(Entry::value)
                .toList();
    }

    @Override
    public Map<Digest, Blob> blobs(CatalogItem archive) throws IOException {
        return archive(archive).blobs();
    }

    @Override
    public InputStream open(CatalogItem archive, Blob blob, long offset) throws IOException {
        return archive(archive).open(blob.digest(), offset);
    }

    @Override
    public List<ImageSharing> sharing(CatalogItem archive) throws IOException {
        if (archive.images().isEmpty()) {
            return List.of();
        }
        ImageArchive own = archive(archive);
        Map<Digest, Long> users = usersOfBlobs();
        Map<Digest, Set<Digest>> blobs = own.blobsByImage();
        List<ImageSharing> all = new ArrayList<>();
        for (Image image : archive.images()) {
            long shared = blobs.getOrDefault(image.digest(), Set.of()).stream()
                    .filter(blob -> users.getOrDefault(blob, 0L) > 1)
                    .mapToLong(blob -> own.blobs().get(blob).size())
                    .sum();
            all.add(new ImageSharing(image, shared));
        }
        return all;
    }

    /** How many images on this host have each blob. */
    private Map<Digest, Long> usersOfBlobs() throws IOException {
        List<Set<Digest>> images = new ArrayList<>();
        for (CatalogItem other : archives()) {
            try {
                images.addAll(archive(other).blobsByImage().values());
            } catch (RefusedException e) {
                LOG.debug("The images of {} are not counted", other.name(), e);
            }
        }
        return images.stream().flatMap(Set::stream).collect(Collectors.groupingBy(blob -> blob, Collectors.counting()));
    }

    private ImageArchive archive(CatalogItem item) throws IOException {
        if (store.size(item.digest()).isEmpty()) {
            throw new RefusedException(Refusal.CONTENT_NOT_HERE, item.name() + " is not whole on this host");
        }
        ImageArchive known = opened.get(item.digest());
        return known != null ? known : read(item);
    }

    /** One at a time: an engine asks for several blobs at once. */
    private synchronized ImageArchive read(CatalogItem item) throws IOException {
        opened.keySet().retainAll(store.held());
        ImageArchive archive = opened.get(item.digest());
        if (archive == null) {
            archive = store.parse(
                    item.digest(),
                    () -> ImageArchive.open(item.name(), item.size(), offset -> store.open(item.digest(), offset)));
            opened.put(item.digest(), archive);
        }
        return archive;
    }
}
