package org.bowline.content.image;

import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.bowline.api.Reason;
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

/** Parses an archive when it is first needed, and caches the locations of its blobs. */
@Component
public final class StoredImages implements Images {

    private static final Logger LOG = LoggerFactory.getLogger(StoredImages.class);
    private static final int MAX_CACHED = 16 << 20; // bytes of heap; about 35 000 layers

    private final ContentStore store;
    private final ContentSlice contentSlice;
    private final Map<Digest, ImageArchive> cache =
            Collections.synchronizedMap(new LinkedHashMap<>(16, 0.75f, true)); // LRU
    private final Map<Digest, Reason> invalid = new HashMap<>(); // guarded by this
    private final Object sharingLock = new Object();

    @Activate
    public StoredImages(@Reference ContentStore store, @Reference ContentSlice contentSlice) {
        this.store = store;
        this.contentSlice = contentSlice;
    }

    @Override
    public List<CatalogItem> archives() {
        return contentSlice.all().values().stream()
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

    /** Calls are serialised because each call keeps one parsed archive in memory while it parses the others. */
    @Override
    public List<ImageSharing> sharing(CatalogItem archive) throws IOException {
        if (archive.images().isEmpty()) {
            return List.of();
        }
        synchronized (sharingLock) {
            ImageArchive own = archive(archive);
            Map<Digest, Integer> users = countUsers(own.blobs().keySet());
            List<ImageSharing> all = new ArrayList<>();
            for (Image image : archive.images()) {
                long shared = own.blobsByImage().getOrDefault(image.digest(), List.of()).stream()
                        .filter(blob -> users.getOrDefault(blob, 0) > 1)
                        .mapToLong(blob ->
                                Objects.requireNonNull(own.blobs().get(blob)).size())
                        .sum();
                all.add(new ImageSharing(image, shared));
            }
            return all;
        }
    }

    /** Counts how many images on this host use each of the given blobs. */
    private Map<Digest, Integer> countUsers(Set<Digest> blobs) throws IOException {
        Map<Digest, Integer> users = new HashMap<>();
        for (CatalogItem other : archives()) {
            try {
                archive(other).blobsByImage().values().stream()
                        .flatMap(List::stream)
                        .filter(blobs::contains)
                        .forEach(blob -> users.merge(blob, 1, Integer::sum));
            } catch (RefusedException e) {
                LOG.debug("Ignoring the images of {} when counting shared layers", other.name(), e);
            }
        }
        return users;
    }

    private ImageArchive archive(CatalogItem item) throws IOException {
        if (store.size(item.digest()).isEmpty()) {
            throw new RefusedException(Refusal.CONTENT_NOT_HERE, item.name() + " is not fully synced to this host");
        }
        ImageArchive known = cache.get(item.digest());
        return known != null ? known : read(item);
    }

    /**
     * Parses one archive at a time, because parsing may use 50 MiB of heap and container engines request several blobs
     * at once.
     */
    private synchronized ImageArchive read(CatalogItem item) throws IOException {
        ImageArchive archive = cache.get(item.digest());
        if (archive != null) {
            return archive;
        }
        Set<Digest> held = store.digests();
        invalid.keySet().retainAll(held);
        RefusedException.throwIf(Optional.ofNullable(invalid.get(item.digest())));
        try {
            archive = store.parse(
                    item.digest(),
                    () -> ImageArchive.open(item.name(), item.size(), offset -> store.open(item.digest(), offset)));
        } catch (RefusedException e) {
            if (e.refusal() == Refusal.IMAGE_INVALID) { // a joining host can add an archive that no leader verified
                invalid.put(item.digest(), e.reason());
            }
            throw e;
        }
        synchronized (cache) {
            cache.keySet().retainAll(held);
            long weight = archive.weight()
                    + cache.values().stream().mapToLong(ImageArchive::weight).sum();
            for (var oldest = cache.values().iterator(); weight > MAX_CACHED && oldest.hasNext(); oldest.remove()) {
                weight -= oldest.next().weight();
            }
            cache.put(item.digest(), archive);
        }
        return archive;
    }
}
