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
    private static final int MAX_OPEN = 64;
    private static final int MAX_OPEN_PER_USER = 32;
    private static final Duration RESERVATION_TIMEOUT = Duration.ofHours(1); // for idle uploads

    /**
     * Checks that the user may open another upload.
     *
     * @throws RefusedException {@code UPLOADS_TOO_MANY}
     */
    void requireBelowLimit(String user) throws RefusedException {
        long own = open.stream().filter(upload -> upload.isBy(user)).count();
        if (open.size() >= MAX_OPEN || own >= MAX_OPEN_PER_USER) {
            throw new RefusedException(
                    Refusal.UPLOADS_TOO_MANY,
                    open.size() + " uploads are already open, " + own + " of them by " + user);
        }
    }

    /**
     * Checks that the upload fits in the store. Other users' uploads may never complete, so they can reserve at most
     * half of the free space. A file of the same size as a stored item may be a duplicate that needs no space, so it is
     * not refused until the store actually fills up.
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
        long received = 0;
        for (OpenUpload upload : open) {
            if (upload.description().isRepeatedBy(next)) {
                received = Math.max(received, upload.offset());
            } else if (upload.isBy(next.actor().name())) {
                own += upload.reserved(now, RESERVATION_TIMEOUT);
            } else {
                others += upload.reserved(now, RESERVATION_TIMEOUT);
            }
        }
        store.require(
                next.length() - received, own + Math.min(others, store.space().free() / 2));
    }
}
