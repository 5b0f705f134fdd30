package org.bowline.audit.log;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.StandardOpenOption;
import java.util.List;
import org.bowline.api.audit.AuditLine;
import org.bowline.base.hash.Sha256;

/**
 * The end of a log, where the next line is appended.
 *
 * @param number the number of the last line; 0 if the log is empty
 * @param hash the hash of the last line
 * @param time the timestamp of the last line in milliseconds; 0 if unknown
 * @param torn the length of an incomplete line at the end of the newest file, in bytes
 */
record LogTail(long number, String hash, long time, long torn) {
    static final LogTail EMPTY = new LogTail(0, LineCodec.NO_LINE, 0, 0);

    /**
     * Finds the last line. A complete but malformed line is counted and kept so that verification can report it,
     * because a crash cannot produce such a line.
     *
     * @param files the log files, oldest first
     */
    static LogTail of(List<LogFileSnapshot> files) throws IOException {
        if (files.isEmpty()) {
            return EMPTY;
        }
        long torn = torn(files.get(files.size() - 1));
        String hash = LineCodec.NO_LINE;
        long unread = 0;
        for (int i = files.size() - 1; i >= 0; i--) {
            LogFileSnapshot file = files.get(i);
            long end = i == files.size() - 1 ? file.length() - torn : file.length();
            try (FileChannel channel = FileChannel.open(file.file(), StandardOpenOption.READ)) {
                BackwardReader lines = new BackwardReader(channel, 0, end);
                for (byte[] raw = lines.previous(); raw != null; raw = lines.previous()) {
                    hash = hash.equals(LineCodec.NO_LINE) ? Sha256.hex(raw) : hash;
                    StoredLine found = LineCodec.readOrNull(raw);
                    if (found != null) {
                        AuditLine last = found.parsed();
                        return new LogTail(
                                last.number() + unread, hash, last.time().toEpochMilli(), torn);
                    }
                    unread++;
                }
            }
        }
        return new LogTail(files.get(0).first() - 1 + unread, hash, 0, torn);
    }

    private static long torn(LogFileSnapshot file) throws IOException {
        long end = file.length();
        ByteBuffer block = ByteBuffer.allocate(LineCodec.MAX_LINE_SIZE);
        try (FileChannel channel = FileChannel.open(file.file(), StandardOpenOption.READ)) {
            while (end > 0) {
                long begin = Math.max(0, end - block.capacity());
                block.clear().limit((int) (end - begin));
                while (block.hasRemaining() && channel.read(block, begin + block.position()) >= 0) {
                    // keep reading until the block is full
                }
                for (int i = block.position(); i > 0; i--) {
                    if (block.get(i - 1) == '\n') {
                        return file.length() - begin - i;
                    }
                }
                end = begin;
            }
        }
        return file.length();
    }
}
