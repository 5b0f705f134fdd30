package org.bowline.audit.log;

import java.io.ByteArrayOutputStream;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.StandardOpenOption;
import org.jspecify.annotations.Nullable;

/**
 * Reads a file line by line. Lines longer than {@link LineCodec#MAX_LINE_SIZE} are truncated. A final line without a
 * line feed is returned too.
 */
public final class LineReader implements Closeable {
    private static final byte LINE_FEED = '\n';

    private final FileChannel file;
    private final long end;
    private final ByteBuffer block = ByteBuffer.allocate(64 << 10).limit(0);
    private final ByteArrayOutputStream line = new ByteArrayOutputStream();
    private long read; // the file offset after the buffered block

    /** Creates a reader that stops at the length recorded in the snapshot. */
    public LineReader(LogFileSnapshot extent) throws IOException {
        this(extent, 0);
    }

    LineReader(LogFileSnapshot extent, long from) throws IOException {
        file = FileChannel.open(extent.file(), StandardOpenOption.READ);
        end = extent.length();
        read = from;
    }

    /** Returns the next line without its line feed, or null at the end. */
    public byte @Nullable [] next() throws IOException {
        line.reset();

        boolean any = false;
        while (block.hasRemaining() || fill()) {
            any = true;
            int from = block.position();
            int to = from;
            while (to < block.limit() && block.get(to) != LINE_FEED) {
                to++;
            }
            int space = LineCodec.MAX_LINE_SIZE - line.size();
            line.write(block.array(), from, Math.min(space, to - from));
            boolean feed = to < block.limit();
            block.position(feed ? to + 1 : to);
            if (feed) {
                break;
            }
        }
        return any ? line.toByteArray() : null;
    }

    /** Returns the file offset of the next line. */
    long position() {
        return read - block.remaining();
    }

    private boolean fill() throws IOException {
        block.clear().limit((int) Math.min(block.capacity(), end - read));
        int n = block.hasRemaining() ? file.read(block, read) : 0;
        block.flip();
        read += Math.max(0, n);
        return n > 0;
    }

    @Override
    public void close() throws IOException {
        file.close();
    }
}
