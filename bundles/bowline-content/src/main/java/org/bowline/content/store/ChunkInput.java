package org.bowline.content.store;

import static org.bowline.content.store.ChunkRecord.BLOCK;

import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.FileChannel;
import java.util.function.Consumer;
import org.bowline.api.content.Digest;
import org.bowline.base.io.BulkInputStream;
import org.bowline.content.chunk.Chunk;
import org.jspecify.annotations.Nullable;

/** Reads the data of one {@link ChunkRecord}, and returns only blocks that match their checksums. Not thread-safe. */
final class ChunkInput extends BulkInputStream {
    private final FileChannel file;
    private final ChunkRecord record;
    private final Digest digest;
    private final Consumer<IOException> onCorruption;
    private @Nullable ByteBuffer header;
    private ByteBuffer block = ByteBuffer.allocate(0); // used only for reads that do not cover a whole block
    private int position;

    /** @param onCorruption called if the record is corrupt or unreadable, before the exception is thrown */
    ChunkInput(ChunkRecord record, Digest digest, Consumer<IOException> onCorruption) throws IOException {
        this.file = FileChannel.open(record.pack().file());
        this.record = record;
        this.digest = digest;
        this.onCorruption = onCorruption;
    }

    @Override
    public int available() {
        return record.length() - position;
    }

    @Override
    public long skip(long count) {
        int skipped = (int) Math.max(0, Math.min(count, available()));
        position += skipped;
        block.position(Math.min(block.limit(), block.position() + skipped));
        return skipped;
    }

    @Override
    public byte[] readAllBytes() throws IOException {
        byte[] bytes = new byte[available()];
        readNBytes(bytes, 0, bytes.length);
        return bytes;
    }

    @Override
    public int read(byte[] into, int off, int len) throws IOException {
        return len == 0 ? 0 : read(ByteBuffer.wrap(into, off, len));
    }

    /** Reads whole blocks straight into the buffer, if they fit. */
    int read(ByteBuffer into) throws IOException {
        if (available() == 0) {
            return -1;
        }
        int count = into.remaining() >= available() ? available() : into.remaining() / BLOCK * BLOCK;
        if (position % BLOCK == 0 && count > 0) {
            readBlocks(position, into.slice(into.position(), count));
        } else {
            if (!block.hasRemaining()) {
                fillBlock();
            }
            count = Math.min(into.remaining(), block.remaining());
            into.put(into.position(), block, block.position(), count);
        }
        into.position(into.position() + count);
        return (int) skip(count);
    }

    private void fillBlock() throws IOException {
        int start = position - position % BLOCK;
        int length = Math.min(BLOCK, record.length() - start);
        byte[] bytes = block.capacity() < length ? new byte[length] : block.array();
        readBlocks(start, ByteBuffer.wrap(bytes, 0, length));
        block = ByteBuffer.wrap(bytes, 0, length).position(position - start);
    }

    private void readBlocks(int start, ByteBuffer blocks) throws IOException {
        try {
            ByteBuffer checksums = header();
            readFully(checksums.capacity() + start, blocks);
            for (int at = 0; at < blocks.limit(); at += BLOCK) {
                int expected = checksums.getInt(ChunkRecord.CHECKSUMS + (start + at) / BLOCK * Integer.BYTES);
                if (ChunkRecord.checksum(blocks.slice(at, Math.min(BLOCK, blocks.limit() - at))) != expected) {
                    throw new IOException("Wrong checksum for the block at byte " + (start + at));
                }
            }
        } catch (ClosedChannelException e) {
            throw e; // this thread was interrupted, which is not a disk failure
        } catch (IOException e) {
            onCorruption.accept(e);
            throw new CorruptException("Chunk " + digest + " is corrupt on disk", e);
        }
    }

    private ByteBuffer header() throws IOException {
        if (header == null) {
            ByteBuffer read = ByteBuffer.allocate(ChunkRecord.headerLength(record.length()));
            readFully(0, read);
            ByteBuffer expected = ByteBuffer.wrap(new Chunk(digest, record.length()).encode());
            if (read.getInt(0) != ChunkRecord.MAGIC
                    || !read.slice(Integer.BYTES, Chunk.ENCODED).equals(expected)) {
                throw new IOException("The record has the wrong header");
            }
            header = read;
        }
        return header;
    }

    private void readFully(int from, ByteBuffer into) throws IOException {
        // For a heap buffer, the JDK keeps a native buffer of the same size in each thread.
        int step = into.isDirect() ? into.limit() : 2 * BLOCK;
        for (int done = 0; done < into.limit(); ) {
            int count;
            try {
                count = file.read(into.slice(done, Math.min(step, into.limit() - done)), record.offset() + from + done);
            } catch (IOException e) {
                if (file.isOpen()) {
                    record.pack().markUnreadable();
                }
                throw e;
            }
            if (count < 0) {
                throw new EOFException("The pack is truncated");
            }
            done += count;
        }
    }

    @Override
    public void close() throws IOException {
        file.close();
    }

    /** Thrown for a corrupt or unreadable record. */
    static final class CorruptException extends IOException {
        private static final long serialVersionUID = 1L;

        CorruptException(String message, IOException cause) {
            super(message, cause);
        }
    }
}
