package org.bowline.content.image;

import java.io.IOException;
import java.io.InputStream;
import org.bowline.base.io.BulkInputStream;

/** Reads at most a given number of bytes from a stream. Closing it closes the underlying stream. */
public final class LimitedInput extends BulkInputStream {

    private final InputStream in;
    private long left;

    public LimitedInput(InputStream in, long length) {
        this.in = in;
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
    public long skip(long count) throws IOException {
        long skipped = in.skip(Math.min(count, left));
        left -= skipped;
        return skipped;
    }

    @Override
    public void close() throws IOException {
        in.close();
    }
}
