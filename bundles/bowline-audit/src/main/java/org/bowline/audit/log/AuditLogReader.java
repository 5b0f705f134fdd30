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

/** Reads this host's audit log. Thread-safe. Calls block on disk I/O. */
public final class AuditLogReader {
    /** The maximum total size of the lines in a page, in bytes. */
    public static final int MAX_PAGE_BYTES = 1 << 20;

    private final ChainLog log;
    private final Map<Path, ClockJumpIndex> indexes = new ConcurrentHashMap<>();

    public AuditLogReader(ChainLog log) {
        this.log = log;
    }

    /**
     * A page of lines, newest first.
     *
     * @param more whether there are older lines
     * @param cut whether the page was truncated at {@link #MAX_PAGE_BYTES}
     */
    public record Page(List<StoredLine> lines, boolean more, boolean cut) {}

    /**
     * Reads the newest lines without scanning the whole log, and skips lines that cannot be parsed. Lines are ordered
     * by timestamp even if the clock was set back, because a caller that pages by time would otherwise miss lines.
     *
     * @param before the exclusive upper bound of the timestamps, in milliseconds
     * @param after the inclusive lower bound of the timestamps, in milliseconds
     */
    public Page page(int maxLines, long before, long after) throws IOException {
        List<LogFileSnapshot> extents = log.extents();
        indexes.keySet().retainAll(extents.stream().map(LogFileSnapshot::file).collect(Collectors.toSet()));
        List<RunReader> runs = new ArrayList<>();
        try {
            for (LogFileSnapshot extent : extents) {
                addRuns(extent, before, runs);
            }
            return collect(runs, maxLines, after);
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
            indexes.remove(extent.file()); // the oldest file was just deleted by rotation
        }
    }

    private static Page collect(List<RunReader> all, int maxLines, long after) throws IOException {
        PriorityQueue<RunReader> runs = new PriorityQueue<>(Comparator.comparingLong(RunReader::newest)
                .thenComparingLong(RunReader::place)
                .reversed());
        runs.addAll(all);
        List<StoredLine> lines = new ArrayList<>();
        long bytes = 0;
        for (RunReader run = runs.poll(); run != null; run = runs.poll()) {
            if (!run.isOpen()) {
                run.open();
            } else if (lines.size() == maxLines || run.newest() < after) {
                return new Page(lines, true, false);
            } else if (bytes > MAX_PAGE_BYTES - LineCodec.MAX_LINE_SIZE) {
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

    /** Receives raw lines without their line feeds. */
    public interface LineConsumer {
        void accept(byte[] line) throws IOException;
    }

    /** Passes every line to the consumer, oldest first. Buffers one block per file. */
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

    /** Opens all files up front, so that rotation cannot delete one while earlier files are being read. */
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
                close(files); // a file was just deleted by rotation
                continue;
            } catch (IOException e) {
                close(files);
                throw e;
            }
            boolean same = log.extents().get(0).file().equals(extents.get(0).file());
            if (files.size() == extents.size() || same) {
                return files; // any missing file was deleted by another process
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
