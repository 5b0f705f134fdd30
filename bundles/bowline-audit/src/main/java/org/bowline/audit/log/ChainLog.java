package org.bowline.audit.log;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.bowline.api.Actor;
import org.bowline.api.audit.AuditEvent;
import org.bowline.api.identity.HostId;
import org.bowline.audit.log.LogOutput.ForeignException;
import org.bowline.base.hash.Sha256;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Appends hash-chained lines to this host's audit log and rotates its files. Existing lines are never modified.
 * Thread-safe. Calls block on disk I/O.
 *
 * <p>The log records its own failures as soon as it becomes writable again. An incomplete line left by a crash is
 * truncated. A file that was modified externally is left untouched, and a new one is started. Lines that could not be
 * written are counted. A small reserve file is released when the disk fills up, so that the first lost line is recorded
 * immediately and is still visible after a restart.
 */
public final class ChainLog implements Closeable {
    private static final Logger LOG = LoggerFactory.getLogger(ChainLog.class);
    private static final long SMALL_STEP = 1000; // ms; smaller backward clock steps are smoothed over

    private final HostId host;
    private final LogFiles files;
    private final LogOutput.Opener opener;
    private final InstantSource clock;

    // guarded by this
    private Limits limits;
    private final List<LogFileSnapshot> finished = new ArrayList<>(); // oldest first
    private @Nullable LogFileSnapshot newest;
    private @Nullable LogOutput output;
    private LogTail tail = LogTail.EMPTY;
    private final List<AuditEvent> pending = new ArrayList<>(); // the log's own events, not yet written
    private @Nullable LostLines gap;
    private long reported; // the number of lost lines that have already been reported in the log
    private @Nullable String lastError;
    private boolean closed;

    /**
     * The retention limits.
     *
     * @param fileBytes the maximum size of a file
     * @param files the number of files to keep
     */
    public record Limits(long fileBytes, int files) {}

    /**
     * The newest line in the log.
     *
     * @param number the line number; 0 if the log is empty
     * @param hash the hash of the line, in hexadecimal
     */
    public record Newest(long number, String hash) {}

    public ChainLog(HostId host, Path directory, Limits limits, InstantSource clock) {
        this(host, directory, limits, clock, FileLogOutput::open);
    }

    ChainLog(HostId host, Path directory, Limits limits, InstantSource clock, LogOutput.Opener opener) {
        this.host = host;
        this.files = new LogFiles(directory);
        this.limits = limits;
        this.clock = clock;
        this.opener = opener;
    }

    /** Appends a line. If the write fails, the line is counted in the {@link #gap}. */
    public synchronized void append(AuditEvent event) {
        try {
            ensureOpen();
            writePending();
            write(event);
            lastError = null;
            if (gap != null) {
                closeGap(gap); // the entire gap has already been logged using the reserved space
            }
        } catch (IOException e) {
            lost(e);
        }
    }

    /** Opens the log if necessary and writes any pending events and gap. If this fails, the next call retries. */
    public synchronized void repair() {
        try {
            ensureOpen();
            writePending();
            lastError = null;
        } catch (IOException e) {
            fail(e);
            return;
        }
        reserve();
    }

    private void reserve() {
        try {
            files.reserve();
            if (gap != null) {
                closeGap(gap); // space is available again, and the whole gap was already logged
            }
        } catch (IOException e) {
            LOG.debug("Could not create the audit log's reserve file; retrying", e);
        }
    }

    /** Returns why the log currently cannot be opened or written, or empty if it is working. */
    public synchronized Optional<String> lastError() {
        return Optional.ofNullable(lastError);
    }

    /** Returns the lines that were lost since the last successful write. */
    public synchronized Optional<LostLines> gap() {
        return Optional.ofNullable(gap);
    }

    /** Returns the newest line that has been synced to disk. */
    public synchronized Newest newest() {
        return new Newest(tail.number(), tail.hash());
    }

    /**
     * Returns a snapshot of all log files, oldest first. Files are only ever appended to or deleted.
     *
     * @throws IOException if the log cannot be opened
     */
    public synchronized List<LogFileSnapshot> extents() throws IOException {
        if (newest == null) {
            ensureOpen();
        }
        List<LogFileSnapshot> all = new ArrayList<>(finished);
        if (newest != null) {
            all.add(newest);
        }
        return all;
    }

    /** Sets the retention limits, which apply from the next rotation. */
    public synchronized void limit(Limits next) {
        limits = next;
    }

    private void lost(IOException e) {
        Instant now = clock.instant().truncatedTo(ChronoUnit.MILLIS);
        if (gap == null) {
            LOG.error(
                    "Cannot write the audit log in {}; events will be counted but not stored until it is writable",
                    files.directory(),
                    e);
            gap = LostLines.begin(now, cause(e));
        } else {
            gap = gap.another(now);
        }
        lastError = cause(e);
        closeOutput();
        reportGap();
    }

    /** Deletes the reserve file, if there is one, and uses the freed space to log the gap. The gap remains open. */
    private void reportGap() {
        try {
            if (gap != null && reported == 0 && files.release()) {
                ensureOpen();
                put(gap.event());
                reported = gap.lines();
            }
        } catch (IOException e) {
            fail(e);
        }
    }

    /** Describes the failure. Adds the exception type if the message contains only a file name. */
    private static String cause(IOException e) {
        return e instanceof FileSystemException failed && failed.getReason() == null
                ? e.getClass().getSimpleName() + " " + e.getMessage()
                : String.valueOf(e.getMessage());
    }

    private void fail(IOException e) {
        LOG.debug("The audit log still cannot be written", e);
        lastError = cause(e);
        closeOutput();
    }

    /** Closes the file after a failure. It is later reopened at its last known length. */
    private void closeOutput() {
        if (output != null) {
            try {
                output.close();
            } catch (IOException e) {
                LOG.debug("Could not close {}", newest, e);
            }
            output = null;
        }
    }

    private void ensureOpen() throws IOException {
        if (closed) {
            throw new IOException("the audit module is stopping");
        }
        if (newest == null) {
            files.prepare();
            open(files.list());
        }
        if (output == null) {
            try {
                output = opener.open(Objects.requireNonNull(newest));
            } catch (ForeignException e) {
                abandonFile(e);
            }
        }
    }

    private void open(List<LogFileSnapshot> all) throws IOException {
        tail = LogTail.of(all);
        if (all.isEmpty()) {
            newest = files.create(1);
            return;
        }
        LogFileSnapshot last = all.get(all.size() - 1);
        newest = new LogFileSnapshot(last.file(), last.first(), last.length() - tail.torn());
        finished.addAll(all.subList(0, all.size() - 1));
        if (tail.torn() > 0) {
            LOG.warn("Removing an incomplete line of {} bytes from {}", tail.torn(), last.file());
            pending.add(
                    repairEvent("An incomplete line of " + tail.torn() + " bytes was removed when the agent started"));
        }
    }

    private static AuditEvent repairEvent(String detail) {
        return AuditEvent.done(Actor.SYSTEM, LineCodec.REPAIRED, "", detail);
    }

    private void abandonFile(ForeignException e) throws IOException {
        AuditEvent found = repairEvent("The log was modified externally: " + e.getMessage());
        if (!pending.contains(found)) { // already pending if an earlier write failed
            LOG.error("The audit log was modified externally: {}. Continuing in a new file", e.getMessage());
            pending.add(found);
        }
        startFile();
    }

    private void startFile() throws IOException {
        LogFileSnapshot next = files.create(tail.number() + 1);
        if (newest != null && !newest.file().equals(next.file())) {
            finished.add(newest);
        }
        closeOutput();
        newest = next;
        output = opener.open(next);
    }

    /** Writes the log's own pending events. */
    private void writePending() throws IOException {
        while (!pending.isEmpty()) {
            put(pending.get(0));
            pending.remove(0);
        }
        if (gap != null && gap.lines() > reported) {
            put(gap.event());
            closeGap(gap);
        }
    }

    private void closeGap(LostLines ended) {
        LOG.info("The audit log is writable again; {} lines were lost", ended.lines());
        gap = null;
        reported = 0;
    }

    private void write(AuditEvent event) throws IOException {
        try {
            put(event);
        } catch (ForeignException e) {
            abandonFile(e);
            writePending();
            put(event);
        }
    }

    private void put(AuditEvent event) throws IOException {
        byte[] line = line(event);
        if (length() > 0 && length() + line.length + 1 > limits.fileBytes()) {
            startFile();
            dropOldest();
            line = line(event); // logging the deletion may have advanced the line number
        }
        put(line);
    }

    private void put(byte[] line) throws IOException {
        LogOutput to = output;
        LogFileSnapshot file = newest;
        if (to == null || file == null) {
            throw new IOException("the log is not open");
        }
        byte[] bytes = Arrays.copyOf(line, line.length + 1);
        bytes[line.length] = '\n';
        to.append(bytes);
        long time = ClockJumpIndex.time(line).orElse(tail.time());
        tail = new LogTail(tail.number() + 1, Sha256.hex(line), time, 0);
        newest = new LogFileSnapshot(file.file(), file.first(), to.length());
    }

    private byte[] line(AuditEvent event) throws IOException {
        return LineCodec.write(host, tail.number() + 1, time(), event, tail.hash());
    }

    private long length() {
        return output == null ? 0 : output.length();
    }

    /**
     * Returns the timestamp for the next line. Timestamps are strictly increasing unless the clock is set back, so that
     * paging by time does not skip any lines.
     */
    private Instant time() {
        long now = clock.millis();
        boolean soon = now <= tail.time() && tail.time() - now < SMALL_STEP;
        return Instant.ofEpochMilli(soon ? tail.time() + 1 : now);
    }

    /** Deletes the oldest files. The deletion is logged first, so that no file is ever missing without a record. */
    private void dropOldest() throws IOException {
        int excess = finished.size() + 1 - limits.files();
        if (excess <= 0 || newest == null) {
            return;
        }
        long kept = excess < finished.size() ? finished.get(excess).first() : newest.first();
        put(line(AuditEvent.done(
                Actor.SYSTEM,
                LineCodec.DROPPED,
                String.valueOf(kept),
                "Deleted the lines before line %d, because the log keeps only %d files of %d bytes"
                        .formatted(kept, limits.files(), limits.fileBytes()))));
        for (; excess > 0; excess--) {
            files.delete(finished.get(0));
            finished.remove(0);
        }
    }

    @Override
    public synchronized void close() {
        closed = true;
        closeOutput();
    }
}
