package org.bowline.volumes.tree;

import java.io.IOException;
import java.util.Optional;
import org.bowline.api.content.Digest;

/** Where a tree is read from: this host's store, another host, or a backup. */
@FunctionalInterface
public interface ChunkSource {
    /** Returns a chunk whose hash has been checked, or empty if it is missing. */
    Optional<byte[]> read(Digest digest) throws IOException;

    /** Like {@link #read}, but throws if the chunk is missing. */
    default byte[] require(Digest digest) throws IOException {
        return read(digest).orElseThrow(() -> new IOException("a chunk of the snapshot is missing"));
    }
}
