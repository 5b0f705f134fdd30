package org.bowline.audit.log;

import java.io.Closeable;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.StandardOpenOption;
import java.util.Objects;
import org.bowline.audit.log.ClockJumpIndex.Run;
import org.jspecify.annotations.Nullable;

/** Reads one run backward, from the newest line that is older than a time. Opened when needed. */
final class RunReader implements Closeable {
    private final LogFileSnapshot extent;
    private final Run run;
    private final long before;
    private @Nullable FileChannel file;
    private @Nullable BackwardReader lines;
    private @Nullable StoredLine next;

    /**
     * Reads nothing yet.
     *
     * @param before time in ms
     */
    RunReader(LogFileSnapshot extent, Run run, long before) {
        this.extent = extent;
        this.run = run;
        this.before = before;
    }

    boolean isOpen() {
        return file != null;
    }

    /** The time of the next line, or one that is not older before the first was read. */
    long newest() {
        return next == null
                ? Math.min(run.newest(), before)
                : next.parsed().time().toEpochMilli();
    }

    /** The place of this run among all of them. */
    long place() {
        return extent.first() + run.start();
    }

    void open() throws IOException {
        file = FileChannel.open(extent.file(), StandardOpenOption.READ);
        lines = new BackwardReader(file, run.start(), cut(file));
        next = read();
    }

    boolean hasNext() {
        return next != null;
    }

    StoredLine next() throws IOException {
        StoredLine given = Objects.requireNonNull(next, "nothing is left of this run");
        next = read();
        return given;
    }

    /** Where the lines end that are older, by halves. */
    private long cut(FileChannel from) throws IOException {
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
