package org.bowline.audit.log;

import java.io.Closeable;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.StandardOpenOption;
import java.util.Objects;
import org.bowline.audit.log.ClockJumpIndex.Run;
import org.jspecify.annotations.Nullable;

/** Reads one run backwards, starting at the newest line that precedes a given time. The file is opened lazily. */
final class RunReader implements Closeable {
    private final LogFileSnapshot extent;
    private final Run run;
    private final long before;
    private @Nullable FileChannel file;
    private @Nullable BackwardReader lines;
    private @Nullable StoredLine next;

    /**
     * Creates a reader without opening the file.
     *
     * @param before the exclusive upper bound of the timestamps, in milliseconds
     */
    RunReader(LogFileSnapshot extent, Run run, long before) {
        this.extent = extent;
        this.run = run;
        this.before = before;
    }

    boolean isOpen() {
        return file != null;
    }

    /** Returns the timestamp of the next line, or an upper bound if the reader has not been opened yet. */
    long newest() {
        return next == null
                ? Math.min(run.newest(), before)
                : next.parsed().time().toEpochMilli();
    }

    /** Returns the position of this run relative to the other runs. */
    long place() {
        return extent.first() + run.start();
    }

    void open() throws IOException {
        file = FileChannel.open(extent.file(), StandardOpenOption.READ);
        lines = new BackwardReader(file, run.start(), findEnd(file));
        next = read();
    }

    boolean hasNext() {
        return next != null;
    }

    StoredLine next() throws IOException {
        StoredLine line = Objects.requireNonNull(next, "no more lines in this run");
        next = read();
        return line;
    }

    /** Uses binary search to find the offset after the last line that is older than the upper bound. */
    private long findEnd(FileChannel from) throws IOException {
        long low = run.start();
        long high = run.end();
        if (run.newest() < before) {
            return high;
        }
        while (low < high) {
            long middle = low + (high - low) / 2 + 1;
            BackwardReader back = new BackwardReader(from, low, middle);
            byte[] part = back.previous();
            long start = part == null ? low : back.position();
            try (LineReader forward = new LineReader(extent, start)) {
                byte[] line = forward.next();
                long end = forward.position();
                if (line != null && ClockJumpIndex.time(line).orElse(before) < before) {
                    low = Math.min(end, high);
                } else {
                    high = start;
                }
            }
        }
        return low;
    }

    private @Nullable StoredLine read() throws IOException {
        BackwardReader from = Objects.requireNonNull(lines);
        for (byte[] raw = from.previous(); raw != null; raw = from.previous()) {
            StoredLine found = LineCodec.readOrNull(raw);
            if (found != null && found.parsed().time().toEpochMilli() < before) {
                return found;
            }
        }
        return null;
    }

    @Override
    public void close() throws IOException {
        if (file != null) {
            file.close();
        }
    }
}
