package org.bowline.volumes.node;

import java.io.Closeable;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import org.bowline.api.RefusedException;
import org.bowline.api.content.Digest;
import org.bowline.api.identity.HostId;
import org.bowline.api.transport.Channel;
import org.bowline.volumes.state.SnapshotRefusals;
import org.bowline.volumes.tree.ChunkSource;
import org.jspecify.annotations.Nullable;

/** Reads the chunks of one snapshot from whichever holder has them, without storing them. Not thread-safe. */
final class HolderChunks implements ChunkSource, Closeable {
    /** Opens a channel that is ready for requests of the {@link ChunkProtocol}. */
    interface Connector {
        Channel open(HostId holder) throws IOException;
    }

    private final ChunkSource local;
    private final Deque<HostId> holders;
    private final Connector connector;
    private @Nullable Channel channel; // to the first holder

    /** @param holders the other hosts to ask for what this host lacks */
    HolderChunks(ChunkSource local, List<HostId> holders, Connector connector) {
        this.local = local;
        this.holders = new ArrayDeque<>(holders);
        this.connector = connector;
    }

    /** @throws RefusedException {@link SnapshotRefusals#NO_COPY} if no holder returns the chunk */
    @Override
    public Optional<byte[]> read(Digest digest) throws IOException {
        Optional<byte[]> chunk = local.read(digest);
        IOException failure = null;
        // A holder closes an idle channel during a slow download, so it gets a second attempt.
        for (int left = holders.size() + (channel == null ? 0 : 1); chunk.isEmpty() && left > 0; left--) {
            try {
                if (channel == null) {
                    channel = connector.open(holders.getFirst());
                }
                chunk = ChunkProtocol.fetchOne(channel, digest);
            } catch (IOException e) {
                failure = e;
            }
            if (chunk.isEmpty()) {
                close();
                holders.addLast(holders.removeFirst());
            }
        }
        if (chunk.isEmpty()) {
            throw new RefusedException(
                    SnapshotRefusals.NO_COPY, "No reachable host has this part of the snapshot", failure);
        }
        return chunk;
    }

    @Override
    public void close() throws IOException {
        if (channel != null) {
            channel.close();
            channel = null;
        }
    }
}
