package org.bowline.content.image;

import com.github.luben.zstd.ZstdInputStreamNoFinalizer;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.Arrays;
import java.util.zip.GZIPInputStream;
import org.bowline.base.archive.BoundedGzipInputStream;
import org.bowline.base.io.BulkInputStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Removes the outer gzip or Zstandard compression from an archive. */
public final class OuterCompression {

    /** The maximum compression ratio. gzip can reach about 1032:1, while Zstandard can exceed 30 000:1. */
    public static final int MAX_RATIO = 1100;

    private static final Logger LOG = LoggerFactory.getLogger(OuterCompression.class);
    private static final byte[] GZIP = {0x1f, (byte) 0x8b};
    private static final byte[] ZSTD = {0x28, (byte) 0xb5, 0x2f, (byte) 0xfd};
    private static final int WINDOW_LOG = 27; // 128 MiB, the default limit of zstd
    private static final int MAX_WINDOW_LOG = 31; // used only for peeking, which touches very little of the window

    private OuterCompression() {}

    /** Returns whether a file that starts with these bytes is compressed. */
    public static boolean isCompressed(byte[] head) {
        return isGzip(head) || starts(head, ZSTD);
    }

    static boolean isGzip(byte[] head) {
        return starts(head, GZIP);
    }

    private static boolean starts(byte[] bytes, byte[] magic) {
        return bytes.length >= magic.length && Arrays.equals(bytes, 0, magic.length, magic, 0, magic.length);
    }

    /** Returns the name that a compressed file should have after decompression. */
    public static String plainName(String name) {
        return name.replaceFirst("(?<=[^/])(\\.tar)?\\.(gz|tgz|zst|zstd|tzst)$", ".tar");
    }

    /**
     * Decompresses the start of a file, stopping at about {@code limit} bytes. Returns an empty array if the data
     * cannot be decompressed.
     */
    public static byte[] peek(byte[] head, int limit) {
        if (!isCompressed(head)) {
            return head;
        }
        ByteArrayOutputStream plain = new ByteArrayOutputStream();
        Compressed compressed = new Compressed(new ByteArrayInputStream(head));
        try (InputStream in =
                new Decompressed("The file", compressed, decoder(head, compressed, MAX_WINDOW_LOG), Long.MAX_VALUE)) {
            byte[] block = new byte[512];
            for (int n = in.read(block); n > 0 && plain.size() < limit; n = in.read(block)) {
                plain.write(block, 0, n);
            }
        } catch (IOException | LinkageError e) {
            LOG.debug("Decompression of the file stopped after {} bytes", plain.size(), e);
        }
        return plain.toByteArray();
    }

    /**
     * Decompresses an archive. Reading the result fails with {@code IMAGE_INVALID} if the data is corrupt or exceeds
     * the limit. The caller closes the result, which leaves {@code in} open.
     *
     * @param head a copy of the first bytes of {@code in}, which have not been consumed
     * @param limit the maximum decompressed size in bytes
     */
    public static InputStream open(String name, byte[] head, InputStream in, long limit) throws IOException {
        Compressed compressed = new Compressed(in);
        return new Decompressed(name, compressed, decoder(head, compressed, WINDOW_LOG), limit);
    }

    /** Skipped bytes count towards the limit, because skipping also goes through {@link #read(byte[], int, int)}. */
    private static final class Decompressed extends BulkInputStream {

        private final String name;
        private final Compressed compressed;
        private final InputStream decoder;
        private final long limit;
        private long count;

        Decompressed(String name, Compressed compressed, InputStream decoder, long limit) {
            this.name = name;
            this.compressed = compressed;
            this.decoder = decoder;
            this.limit = limit;
        }

        @Override
        public int read(byte[] into, int off, int len) throws IOException {
            int read = decode(into, off, len);
            count += Math.max(0, read);
            if (count > limit) {
                throw ArchiveFiles.invalid(
                        name, "decompresses to more than " + (limit >> 20) + " MiB; upload it uncompressed");
            }
            return read;
        }

        private int decode(byte[] into, int off, int len) throws IOException {
            try {
                return decoder.read(into, off, len);
            } catch (IOException e) {
                if (compressed.failed) {
                    throw e;
                }
                boolean window = String.valueOf(e.getMessage()).contains("too much memory");
                throw ArchiveFiles.invalid(
                        name,
                        window
                                ? "was compressed with a zstd --long value above 27, which needs too much memory"
                                : "cannot be decompressed: " + e.getMessage());
            }
        }

        @Override
        public void close() throws IOException {
            decoder.close();
        }
    }

    private static InputStream decoder(byte[] head, InputStream in, int windowLog) throws IOException {
        return isGzip(head)
                ? new BoundedGzipInputStream(in, MAX_RATIO)
                : new ZstdInputStreamNoFinalizer(in).setLongMax(windowLog);
    }

    /** Distinguishes failures of the sender or the disk from failures of the decoder. */
    private static final class Compressed extends FilterInputStream {

        private boolean failed;

        Compressed(InputStream in) {
            super(in);
        }

        @Override
        public int read(byte[] into, int off, int len) throws IOException {
            failed = true;
            int count = in.read(into, off, len);
            failed = false;
            return count;
        }

        /**
         * Always returns a positive number, because {@link GZIPInputStream} might otherwise stop after the first member
         * of a multi-member file.
         */
        @Override
        public int available() {
            return 1;
        }

        @Override
        public void close() {
            // the caller closes the underlying stream
        }
    }
}
