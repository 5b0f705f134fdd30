package org.bowline.base.archive;

import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.zip.GZIPInputStream;
import java.util.zip.ZipException;

/**
 * Decompresses untrusted gzip data, with limits that keep the work proportional to the number of bytes received.
 * Closing this stream leaves the source open. Not thread-safe.
 */
public final class BoundedGzipInputStream extends GZIPInputStream {
    private static final int BUFFER = 64 << 10; // bytes
    private static final long ALLOWANCE = 64 << 20; // bytes of output allowed regardless of the input size
    private static final int MAX_RATIO = 100; // deflate can reach 1000:1; logs and JSON compress about 10:1
    /** The JDK recurses for each empty gzip member, so a few thousand of them would overflow the stack. */
    private static final int MAX_EMPTY_MEMBERS = 16;

    private final int maxRatio;
    private long produced;
    private int depth;

    /** Thrown when the stream exceeds a limit. The message names the limit. */
    public static final class LimitException extends ZipException {
        private static final long serialVersionUID = 1L;

        private LimitException(String message) {
            super(message);
        }
    }

    /** Creates the stream and reads the gzip header. */
    public BoundedGzipInputStream(InputStream compressed) throws IOException {
        this(compressed, MAX_RATIO);
    }

    /** @param maxRatio the maximum compression ratio, which is enforced after the first 64 MiB of output */
    public BoundedGzipInputStream(InputStream compressed, int maxRatio) throws IOException {
        super(new Counter(compressed), BUFFER);
        this.maxRatio = maxRatio;
    }

    @Override
    public int read(byte[] buffer, int offset, int length) throws IOException {
        try {
            if (depth++ > MAX_EMPTY_MEMBERS) {
                throw new LimitException("more than " + MAX_EMPTY_MEMBERS + " empty gzip members in a row");
            }
            int count = super.read(buffer, offset, length);
            produced += depth == 1 ? Math.max(count, 0) : 0;
            if (produced > ALLOWANCE + maxRatio * ((Counter) in).bytes) {
                throw new LimitException("data that expands to more than " + maxRatio + " times its size");
            }
            return count;
        } finally {
            depth--;
        }
    }

    private static final class Counter extends FilterInputStream {
        private long bytes; // excludes headers, which are read one byte at a time

        Counter(InputStream in) {
            super(in);
        }

        @Override
        public int read(byte[] buffer, int offset, int length) throws IOException {
            int count = in.read(buffer, offset, length);
            bytes += Math.max(count, 0);
            return count;
        }

        @Override
        public void close() {
            // The caller owns the source.
        }
    }
}
