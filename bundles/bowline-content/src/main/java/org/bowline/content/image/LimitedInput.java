package org.bowline.content.image;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.ReadableByteChannel;
import org.bowline.base.io.BulkInputStream;

/** Reads at most a given number of bytes from a stream. Closing it closes the underlying stream. */
public final class LimitedInput extends BulkInputStream implements ReadableByteChannel {

    private final InputStream in;
    private final ReadableByteChannel channel;
    private long left;

    public LimitedInput(InputStream in, long length) {
        this.in = in;
        this.channel = BulkInputStream.channel(in);
        this.left = length;
    }

    @Override
    public int read(byte[] into, int off, int len) throws IOException {
        if (left == 0 && len > 0) {
            return -1;
        }
        int count = in.read(into, off, (int) Math.min(len, left));
        left -= Math.max(0, count);
        return count;
    }

    @Override
    public int read(ByteBuffer into) throws IOException {
        if (left == 0) {
            return -1;
        }
        int count = channel.read(into.slice(into.position(), (int) Math.min(into.remaining(), left)));
        into.position(into.position() + Math.max(0, count));
        left -= Math.max(0, count);
        return count;
    }

    @Override
    public boolean isOpen() {
        return channel.isOpen();
    }

    @Override
    public long skip(long count) throws IOException {
        long skipped = in.skip(Math.min(count, left));
        left -= skipped;
        return skipped;
    }

    @Override
    public void close() throws IOException {
        channel.close();
    }
}
