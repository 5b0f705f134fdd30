package org.bowline.content.store;

import java.io.FileNotFoundException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.ReadableByteChannel;
import java.util.Objects;
import org.bowline.base.io.BulkInputStream;
import org.bowline.content.chunk.Chunk;
import org.bowline.content.chunk.ChunkList;
import org.jspecify.annotations.Nullable;

/**
 * Reads the chunks of a content item as one stream, which throws instead of returning corrupt data. Because there may
 * be hundreds of concurrent readers, each keeps only one pack open and holds at most one block in memory.
 */
final class ContentStream extends BulkInputStream implements ReadableByteChannel {
    private final ChunkPacks packs;
    private final Runnable onMissing;
    private final ChunkList chunks;
    private @Nullable Chunk chunk;
    private @Nullable ChunkInput input; // for that chunk, once it has been opened
    private int unread; // bytes of that chunk
    private boolean open = true;

    ContentStream(ChunkPacks packs, Runnable onMissing, ChunkList chunks, long offset) throws IOException {
        this.packs = packs;
        this.onMissing = onMissing;
        this.chunks = chunks;
        skip(offset);
        if (advance()) {
            input(); // reports a missing chunk before the caller starts its response
        }
    }

    /** Moves to the next chunk if necessary. Returns false at the end of the content. */
    private boolean advance() throws IOException {
        if (!open) {
            throw new ClosedChannelException();
        }
        if (unread == 0) {
            closeInput();
            chunk = chunks.next().orElse(null);
            unread = chunk == null ? 0 : chunk.length();
        }
        return unread > 0;
    }

    private ChunkInput input() throws IOException {
        if (input == null) {
            Chunk needed = Objects.requireNonNull(chunk);
            input = packs.input(needed.digest()).orElse(null);
            if (input == null || input.available() != needed.length()) {
                closeInput();
                onMissing.run();
                throw new FileNotFoundException("Chunk " + needed.digest() + " is missing from the store");
            }
        }
        input.skip(input.available() - unread);
        return input;
    }

    /** Skips without reading any chunk. */
    @Override
    public long skip(long count) throws IOException {
        long skipped = 0;
        while (skipped < count && advance()) {
            int step = (int) Math.min(unread, count - skipped);
            unread -= step;
            skipped += step;
        }
        return skipped;
    }

    @Override
    public int read(byte[] into, int off, int len) throws IOException {
        return len == 0 ? 0 : read(ByteBuffer.wrap(into, off, len));
    }

    @Override
    public int read(ByteBuffer into) throws IOException {
        if (!advance()) {
            return -1;
        }
        int count = input().read(into);
        unread -= count;
        return count;
    }

    private void closeInput() throws IOException {
        if (input != null) {
            input.close();
            input = null;
        }
    }

    @Override
    public boolean isOpen() {
        return open;
    }

    @Override
    public void close() throws IOException {
        open = false;
        closeInput();
        chunks.close();
    }
}
