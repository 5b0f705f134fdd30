package org.bowline.api.content.chunks;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.bowline.api.content.ContentStore;
import org.bowline.api.content.Digest;
import org.osgi.annotation.versioning.ConsumerType;
import org.osgi.annotation.versioning.ProviderType;

/**
 * A deduplicating store in the format of the content store. Nothing in it is listed, synced or served.
 *
 * <p>Thread-safe. Calls block on disk I/O. A chunk that turns out to be corrupt is removed.
 */
@ProviderType
public interface ChunkStore extends Closeable {
    /** The service that opens stores. */
    @ProviderType
    interface Factory {
        /**
         * Opens or creates a store. The caller closes it, and must not open it twice.
         *
         * @param quota returns the current size limit in bytes; must not block
         */
        ChunkStore open(Path directory, LongSupplier quota) throws IOException;
    }

    /** Enumerates the chunks that are still needed. */
    @ConsumerType
    interface Roots {
        void forEach(Consumer<Digest> needed) throws IOException;
    }

    /** Returns whether the chunk is stored. Does not block. */
    boolean has(Digest digest);

    /**
     * Stores a chunk of 1 byte to 1 MiB unless it exists. It is durable only after a {@link #flush}.
     *
     * @throws org.bowline.api.RefusedException {@code STORE_FULL} if the quota, the disk or the index is exhausted
     */
    Digest put(byte[] bytes) throws IOException;

    /** Returns a chunk, or empty if it is missing or corrupt. */
    Optional<byte[]> read(Digest digest) throws IOException;

    /** Makes all stored chunks durable. */
    void flush() throws IOException;

    /** Checks the SHA-256 of every chunk. */
    void verify() throws IOException;

    /** Returns how many chunks have been found corrupt since the store was opened. */
    long lost();

    /** Removes all other chunks. The caller must ensure that no thread relies on them. */
    void retain(Roots roots) throws IOException;

    /** Frees the disk space of removed chunks. */
    void compact() throws IOException;

    /** Returns the used and the available space. */
    ContentStore.Space space() throws IOException;
}
