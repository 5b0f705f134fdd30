package org.bowline.group.raft;

import java.io.BufferedInputStream;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.apache.ratis.io.MD5Hash;
import org.apache.ratis.server.RaftServerConfigKeys.Log.CorruptionPolicy;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.segmented.LogSegment;
import org.apache.ratis.server.raftlog.segmented.LogSegmentPath;
import org.apache.ratis.server.raftlog.segmented.LogSegmentStartEnd;
import org.apache.ratis.statemachine.impl.SimpleStateMachineStorage;
import org.apache.ratis.util.AtomicFileOutputStream;
import org.apache.ratis.util.MD5FileUtil;
import org.bowline.group.state.SnapshotCodec;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Verifies a voter's Raft directory before Ratis opens it, and makes any repairs that are possible without losing data.
 * It restores the vote from its copy, replaces a damaged snapshot with an older one plus the log, and drops damaged
 * segments that are covered by a snapshot.
 *
 * <p>Blocks on disk I/O. The voter must not be running.
 */
public final class RaftStorageCheck {
    /**
     * Thrown if the voter has lost its vote or any entries that it acknowledged. The voter must not start from this
     * directory.
     */
    public static final class DataLossException extends IOException {
        private static final long serialVersionUID = 1L;

        DataLossException(String message) {
            super(message);
        }
    }

    /** Receives damaged files that the voter does not need. */
    public interface Aside {
        /** Moves the file out of the Raft directory without deleting it. */
        void move(Path damaged) throws IOException;
    }

    /**
     * A segment file of the Raft log.
     *
     * @param end the index of the last entry; {@code Long.MAX_VALUE} if it is unknown because of damage
     * @param entries the entries that could be read
     */
    private record Segment(Path file, long start, long end, boolean intact, List<TermIndex> entries) {}

    private static final Logger LOG = LoggerFactory.getLogger(RaftStorageCheck.class);

    private RaftStorageCheck() {}

    /**
     * Checks the directory. If data has been lost, no snapshot or segment is moved.
     *
     * @param directory the Raft directory, as in {@link RaftVoter.Options}; it does not have to exist
     * @param used whether this voter is known to have stored entries, in which case an empty directory means data loss
     * @throws DataLossException if the vote or any entries have been lost; the message names the file
     * @throws IOException if a file cannot be opened; this does not imply that the file is damaged
     */
    public static void run(Path directory, String group, boolean used, Aside aside) throws IOException {
        Path division = directory.resolve(RaftVoter.uuid(group).toString());
        if (Files.exists(division)) {
            RaftSnapshots.undoPartialInstall(division.resolve("sm"));
        }
        List<Path> snapshots = snapshots(division.resolve("sm"));
        List<Segment> log = segments(division.resolve("current"));
        boolean empty = snapshots.isEmpty() && log.isEmpty();
        if (empty && used) {
            throw new DataLossException("The Raft log in " + directory + " is missing");
        }
        Path vote = division.resolve("current/raft-meta");
        if ((!empty || Files.exists(vote)) && !AtomicFileOutputStream.repairVote(vote)) {
            throw new DataLossException(vote + " and its copy are damaged");
        }
        List<Path> damaged = dispensable(snapshots, log);
        Path voters = division.resolve("current/raft-meta.conf");
        if (AtomicFileOutputStream.differsFromCopy(voters)) {
            damaged.add(voters); // the voters are also stored in the log and in group/current
        }
        for (Path file : damaged) {
            LOG.warn("Setting {} aside: it is damaged or superseded, and other files hold the same data", file);
            aside.move(file);
        }
    }

    /** Returns the files that must be moved aside so that the rest form a complete log with no gaps. */
    private static List<Path> dispensable(List<Path> snapshots, List<Segment> log) throws IOException {
        int newestIntact = 0;
        while (newestIntact < snapshots.size() && !isIntact(snapshots.get(newestIntact))) {
            newestIntact++;
        }
        long covered = newestIntact < snapshots.size()
                ? termIndex(snapshots.get(newestIntact)).getIndex()
                : -1;
        List<Segment> tail = intactTail(log);
        boolean continues = tail.isEmpty() || tail.get(0).start() <= covered + 1;
        if (newestIntact > 0) {
            TermIndex last = termIndex(snapshots.get(0));
            if (!continues
                    || tail.stream().noneMatch(segment -> segment.entries().contains(last))) {
                throw new DataLossException(snapshots.get(0) + " is damaged");
            }
        }
        List<Path> files = new ArrayList<>(snapshots.subList(0, newestIntact));
        List<Segment> head = log.subList(0, log.size() - tail.size());
        if (head.stream().anyMatch(segment -> segment.end() > covered)) {
            throw new DataLossException("The Raft log is damaged in or after "
                    + head.get(head.size() - 1).file());
        }
        head.forEach(segment -> files.add(segment.file()));
        if (!continues) {
            throw new DataLossException("The Raft log before " + tail.get(0).file() + " is missing");
        }
        return files;
    }

    /** Returns the longest run of intact, contiguous segments at the end of the log. */
    private static List<Segment> intactTail(List<Segment> log) {
        int first = log.size();
        while (first > 0
                && log.get(first - 1).intact()
                && (first == log.size()
                        || log.get(first - 1).end() + 1 == log.get(first).start())) {
            first--;
        }
        return log.subList(first, log.size());
    }

    /** Lists the snapshots, newest first. */
    private static List<Path> snapshots(Path directory) throws IOException {
        return list(directory).stream()
                .filter(file -> SimpleStateMachineStorage.SNAPSHOT_REGEX
                        .matcher(file.getFileName().toString())
                        .matches())
                .sorted(Comparator.comparingLong((Path file) -> -termIndex(file).getIndex()))
                .toList();
    }

    private static TermIndex termIndex(Path snapshot) {
        return SimpleStateMachineStorage.getTermIndexFromSnapshotFile(snapshot.toFile());
    }

    /**
     * Checks whether a snapshot is intact. The MD5 is compared first, so that a snapshot written by a later release is
     * not treated as damaged.
     */
    private static boolean isIntact(Path snapshot) throws IOException {
        MD5Hash actual = MD5FileUtil.computeMd5ForFile(snapshot.toFile());
        Path stored = MD5FileUtil.getDigestFileForFile(snapshot.toFile()).toPath();
        String expected = actual + " *" + snapshot.getFileName() + "\n";
        if (Files.exists(stored)
                && Files.readString(stored, StandardCharsets.ISO_8859_1).equals(expected)) {
            return true;
        }
        try (InputStream in = new BufferedInputStream(Files.newInputStream(snapshot))) {
            SnapshotCodec.read(in);
        } catch (IOException | RuntimeException e) {
            LOG.warn("Cannot read the snapshot {}: {}", snapshot, e.toString());
            return false;
        }
        MD5FileUtil.saveMD5File(snapshot.toFile(), actual); // the snapshot's own SHA-256 is valid
        return true;
    }

    /** Reads the segments, oldest first. Skips an open segment that has no entries, because Ratis deletes it. */
    private static List<Segment> segments(Path directory) throws IOException {
        List<LogSegmentPath> paths = list(directory).stream()
                .map(LogSegmentPath::matchLogSegment)
                .filter(Objects::nonNull)
                .sorted(Comparator.comparing(LogSegmentPath::getStartEnd))
                .toList();
        List<Segment> segments = new ArrayList<>();
        for (LogSegmentPath path : paths) {
            Segment segment = read(path.getPath(), path.getStartEnd());
            if (!segment.intact() || !segment.entries().isEmpty()) {
                segments.add(segment);
            }
        }
        return segments;
    }

    private static Segment read(Path file, LogSegmentStartEnd range) throws IOException {
        List<TermIndex> entries = new ArrayList<>();
        String[] bounds = file.getFileName().toString().split("[_-]"); // log_7-9 or log_inprogress_10
        boolean open = bounds[1].equals("inprogress");
        long start = Long.parseLong(bounds[open ? 2 : 1]);
        long namedEnd = open ? Long.MAX_VALUE : Long.parseLong(bounds[2]);
        try {
            LogSegment.readSegmentFile(
                    file.toFile(),
                    range,
                    RaftSettings.MAX_BATCH_SIZE,
                    CorruptionPolicy.EXCEPTION,
                    null,
                    entry -> entries.add(TermIndex.valueOf(entry)));
        } catch (FileSystemException | FileNotFoundException e) {
            throw e; // a file that cannot be opened is not necessarily damaged
        } catch (IOException | RuntimeException e) {
            LOG.warn("Cannot read the log segment {}: {}", file, e.toString());
            return new Segment(file, start, namedEnd, false, entries);
        }
        long last = start + entries.size() - 1;
        long end = open ? last : namedEnd;
        return new Segment(file, start, end, last == end, entries);
    }

    private static List<Path> list(Path directory) throws IOException {
        if (Files.notExists(directory)) { // if existence cannot be determined, the listing below reports why
            return List.of();
        }
        try (Stream<Path> files = Files.list(directory)) {
            return files.toList();
        }
    }
}
