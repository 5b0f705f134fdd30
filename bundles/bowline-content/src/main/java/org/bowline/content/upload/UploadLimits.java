package org.bowline.content.upload;

import java.io.IOException;
import java.time.Duration;
import java.util.Collection;
import java.util.function.LongSupplier;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.content.store.DiskContentStore;

/** Limits how many uploads are open, and how much space they reserve. */
record UploadLimits(DiskContentStore store, Collection<OpenUpload> open, LongSupplier nanoTime) {
    private static final int MOST_OPEN = 64;
    private static final int MOST_OF_ONE = 32; // user
    private static final Duration PROMISED = Duration.ofHours(1); // what is to come

    /**
     * Refuses what is one too many.
     *
     * @throws RefusedException {@code UPLOADS_TOO_MANY}
     */
    void requireFew(String user) throws RefusedException {
        long own = open.stream().filter(upload -> upload.isBy(user)).count();
        if (open.size() >= MOST_OPEN || own >= MOST_OF_ONE) {
            throw new RefusedException(
                    Refusal.UPLOADS_TOO_MANY,
                    open.size() + " uploads have not ended yet, " + own + " of them by " + user);
        }
    }

    /**
     * Refuses what does not fit. Uploads of others reserve at most half of the free space, because they may never send
     * their bytes. A file that is as long as some stored content may be the same one, and then needs no space: it is
     * refused only once it does need some.
     *
     * @throws RefusedException {@code STORE_FULL}
     */
    void requireSpace(UploadDescription next) throws IOException {
        if (next.length() == UploadDescription.UNKNOWN
                || store.refs().all().values().stream()
                        .anyMatch(held -> held.item().size() == next.length())) {
            return;
        }
        long now = nanoTime.getAsLong();
        long own = 0;
        long others = 0;
        long here = 0;
        for (OpenUpload upload : open) {
            if (upload.description().isRepeatedBy(next)) {
                here = Math.max(here, upload.offset());
            } else if (upload.isBy(next.actor().name())) {
                own += upload.promised(now, PROMISED);
            } else {
                others += upload.promised(now, PROMISED);
            }
        }
        store.require(next.length() - here, own + Math.min(others, store.space().free() / 2));
    }
}
