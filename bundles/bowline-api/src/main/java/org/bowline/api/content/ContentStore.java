package org.bowline.api.content;

import java.io.IOException;
import java.io.InputStream;
import java.util.Optional;
import java.util.Set;
import org.osgi.annotation.versioning.ProviderType;

/**
 * The content stored on this host. Content is immutable and identified by its digest.
 *
 * <p>Thread-safe. Calls block on disk I/O, never on another host.
 */
@ProviderType
public interface ContentStore {
    /** Returns the digests of all content that is complete and verified on this host. */
    Set<Digest> digests();

    /** Returns the size of the content in bytes, or empty if it is not completely stored on this host. */
    Optional<Long> size(Digest content);

    /**
     * Opens content for reading, starting at the given offset. Skipped bytes are not read from disk. The caller closes
     * the stream.
     *
     * @throws org.bowline.api.RefusedException {@code CONTENT_NOT_HERE} if the content is not completely stored on this
     *     host
     */
    InputStream open(Digest content, long offset) throws IOException;

    /**
     * Runs a content parser on the calling thread. Content is untrusted, so the parser must limit its own memory and
     * time. If the agent nevertheless crashes during this call, the content is quarantined on this host at the next
     * start: it is reported as Not Synced, and is not parsed again until {@link Catalog#retryNow} is called. The raw
     * bytes can still be read.
     *
     * @param content the digest of the content, which does not have to be in the store
     * @return the parser's result
     * @throws org.bowline.api.RefusedException {@code CONTENT_QUARANTINED}, without running the parser
     * @since 3.3
     */
    <T> T parse(Digest content, Parser<T> parser) throws IOException;

    /** Reads and interprets content. */
    @FunctionalInterface
    interface Parser<T> {
        T parse() throws IOException;
    }

    /** Returns the store's disk usage. */
    Space space();

    /**
     * The disk usage of the store.
     *
     * @param used the bytes used by chunks and uploads
     * @param quota the configured limit in bytes, or {@link Long#MAX_VALUE} if there is no quota
     * @param free the bytes that can still be stored, given the quota and the reserved disk space
     */
    record Space(long used, long quota, long free) {}
}
