package org.bowline.audit.log;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.bowline.audit.log.ClockJumpIndex.Run;

/** Reads the log of this host. Safe for use by any thread; calls wait for the disk. */
public final class AuditLogReader {
    /** Bytes of the lines of a page, which ends early when they are reached. */
    public static final int MOST_BYTES = 1 << 20;

    private final ChainLog log;
    private final Map<Path, ClockJumpIndex> indexes = new ConcurrentHashMap<>();

    public AuditLogReader(ChainLog log) {
        this.log = log;
    }

    /**
     * Lines, the newest first.
     *
     * @param more whether there are older ones
     * @param cut whether it ended early because of {@link #MOST_BYTES}
     */
    public record Page(List<StoredLine> lines, boolean more, boolean cut) {}

    /**
     * Reads the newest lines from the end, without reading the rest; those that cannot be understood are left out. The
     * newest is the one of the latest time, also where the clock was set back on the way: else a reader that goes on by
     * time would never see some of them.
     *
     * @param before only lines of an earlier time, in ms
     * @param after only lines of this time or later, in ms
     */
    public Page page(int most, long before, long after) throws IOException {
        List<LogFileSnapshot> extents = log.extents();
        indexes.keySet().retainAll(extents.stream().map(LogFileSnapshot::file).collect(Collectors.toSet()));
        List<RunReader> runs = new ArrayList<>();
        try {
            for (LogFileSnapshot extent : extents) {
                addRuns(extent, before, runs);
            }
            return collect(runs, most, after);
        } finally {
            for (RunReader run : runs) {
                run.close();
            }
        }
    }

    private void addRuns(LogFileSnapshot extent, long before, List<RunReader> to) throws IOException {
        try {
            ClockJumpIndex index = indexes.computeIfAbsent(extent.file(), file -> new ClockJumpIndex());
            for (Run run : index.of(extent)) {
                if (run.oldest() < before) {
                    to.add(new RunReader(extent, run, before));
                }
            }
        } catch (NoSuchFileException e) {
            indexes.remove(extent.file()); // the oldest was dropped a moment ago
        }
    }

    private static Page collect(List<RunReader> all, int most, long after) throws IOException {
        PriorityQueue<RunReader> runs = new PriorityQueue<>(Comparator.comparingLong(RunReader::newest)
                .thenComparingLong(RunReader::place)
                .reversed());
        runs.addAll(all);
        List<StoredLine> lines = new ArrayList<>();
        long bytes = 0;
        for (RunReader run = runs.poll(); run != null; run = runs.poll()) {
            if (!run.isOpen()) {
                run.open();
            } else if (lines.size() == most || run.newest() < after) {
                return new Page(lines, true, false);
            } else if (bytes > MOST_BYTES - LineCodec.LONGEST) {
                return new Page(lines, true, true);
            } else {
                StoredLine line = run.next();
                lines.add(line);
                bytes += line.raw().length;
            }
            if (run.hasNext()) {
                runs.add(run);
            }
        }
        return new Page(lines, false, false);
    }

    /** Takes lines as they are in the file, without their line feeds. */
    public interface LineConsumer {
        void accept(byte[] line) throws IOException;
    }

    /** Hands over every line, the oldest first; holds one block in memory per file. */
    public void all(LineConsumer consumer) throws IOException {
        List<LineReader> files = open();
        try {
            for (LineReader lines : files) {
                for (byte[] line = lines.next(); line != null; line = lines.next()) {
                    consumer.accept(line);
                }
            }
        } finally {
            close(files);
        }
    }

    /** Opens all files at once, so that none is dropped while the ones before it are read. */
    private List<LineReader> open() throws IOException {
        while (true) {
            List<LogFileSnapshot> extents = log.extents();
            List<LineReader> files = new ArrayList<>();
            try {
                for (LogFileSnapshot extent : extents) {
                    if (Files.exists(extent.file())) {
                        files.add(new LineReader(extent));
                    }
                }
            } catch (NoSuchFileException e) {
                close(files); // dropped just now
                continue;
            } catch (IOException e) {
                close(files);
                throw e;
            }
            boolean same = log.extents().get(0).file().equals(extents.get(0).file());
            if (files.size() == extents.size() || same) {
                return files; // what is missing now was taken away by somebody else
            }
            close(files);
        }
    }

    private static void close(List<LineReader> files) throws IOException {
        for (LineReader file : files) {
            file.close();
        }
    }
}
