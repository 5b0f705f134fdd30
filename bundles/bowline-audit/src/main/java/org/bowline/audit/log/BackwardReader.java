package org.bowline.audit.log;

import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** Reads a range of a file backwards, line by line. The caller closes the file. */
final class BackwardReader {
    private static final int BLOCK = LineCodec.MAX_LINE_SIZE;
    private static final byte LINE_FEED = '\n';

    private final FileChannel file;
    private final long start;
    private byte[] block = {};
    private int left; // the number of bytes in the block that have not been returned yet
    private long at; // the file offset of the block

    BackwardReader(FileChannel file, long start, long end) {
        this.file = file;
        this.start = start;
        at = end;
    }

    /** Returns the previous line without its line feed, or null at the start of the range. */
    byte @Nullable [] previous() throws IOException {
        while (true) {
            int stop = left > 0 && block[left - 1] == LINE_FEED ? left - 1 : left;
            int from = stop;
            while (from > 0 && block[from - 1] != LINE_FEED) {
                from--;
            }
            boolean whole = from > 0 || at == start || left == BLOCK; // oversized lines fill a block
            if (left > 0 && whole) {
                left = from;
                return Arrays.copyOfRange(block, from, stop);
            }
            if (at == start) {
                return null;
            }
            load();
        }
    }

    /** Returns the file offset of the most recently returned line. */
    long position() {
        return at + left;
    }

    private void load() throws IOException {
        long end = at + left;
        long begin = Math.max(start, end - BLOCK);
        ByteBuffer bytes = ByteBuffer.allocate((int) (end - begin));
        while (bytes.hasRemaining()) {
            if (file.read(bytes, begin + bytes.position()) < 0) {
                throw new EOFException("the file was truncated while it was being read");
            }
        }
        block = bytes.array();
        left = block.length;
        at = begin;
    }
}
