package org.bowline.group.feed;

import java.io.BufferedInputStream;
import java.io.Closeable;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.zip.CRC32C;
import org.bowline.base.file.AtomicFiles;
import org.bowline.base.file.StateFile;
import org.bowline.group.state.GroupState;
import org.bowline.group.state.LogEntry;
import org.bowline.group.state.SnapshotCodec;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A follower's stored copy of the group state. The file {@code snapshot} contains a full state, and {@code log}
 * contains the entries that follow it. Each log record consists of the length (4 bytes), a CRC-32C of the remaining
 * fields (4 bytes), the revision (8 bytes) and the entry. A torn write at the end of the log is truncated, and the feed
 * resends that entry. Not thread-safe.
 */
public final class FeedStorage implements Closeable {
    private static final Logger LOG = LoggerFactory.getLogger(FeedStorage.class);
    private static final int MAX_LOG_SIZE = 1 << 20;
    private static final int HEADER_SIZE = 16;

    private final Path directory;
    private final FileChannel log;
    private GroupState state = GroupState.EMPTY;
    private boolean unsynced;

    private FeedStorage(Path directory, FileChannel log) {
        this.directory = directory;
        this.log = log;
    }

    /**
     * Opens the existing storage, or initialises it with the given state.
     *
     * @param first the state to store if the directory has no readable snapshot
     */
    public static FeedStorage open(Path directory, GroupState first) throws IOException {
        Files.createDirectories(directory);
        FileChannel log = FileChannel.open(
                directory.resolve("log"), StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE);
        try {
            FeedStorage storage = new FeedStorage(directory, log);
            storage.load(first);
            return storage;
        } catch (IOException | RuntimeException e) {
            log.close();
            throw e;
        }
    }

    /** Returns the latest stored state. */
    public GroupState state() {
        return state;
    }

    private void load(GroupState first) throws IOException {
        Path file = directory.resolve("snapshot");
        if (!Files.exists(file)) {
            replace(first);
            return;
        }
        try (InputStream in = new BufferedInputStream(Files.newInputStream(file))) {
            state = SnapshotCodec.read(in);
        } catch (IOException | RuntimeException e) {
            LOG.warn("Cannot read the group state in {}; fetching it again from the feed", file, e);
            AtomicFiles.move(file, directory.resolve("snapshot" + StateFile.DAMAGED));
            replace(first);
            return;
        }
        long good = 0;
        try (InputStream raw = Files.newInputStream(directory.resolve("log"));
                DataInputStream in = new DataInputStream(new BufferedInputStream(raw))) {
            for (long read = readEntry(in); read > 0; read = readEntry(in)) {
                good += read;
            }
        } catch (IOException e) {
            LOG.debug("Truncating the feed log after {} bytes", good, e);
        }
        log.truncate(good);
        log.position(good);
    }

    /** Reads and applies one entry. Returns its length on disk, or 0 at the end of the log. */
    private long readEntry(DataInputStream in) throws IOException {
        int length;
        try {
            length = in.readInt();
        } catch (EOFException e) {
            return 0;
        }
        int checksum = in.readInt();
        if (length < 0 || length > LogEntry.MAX_LENGTH) {
            throw new IOException("invalid entry length: " + length);
        }
        byte[] body = in.readNBytes(Long.BYTES + length);
        if (body.length < Long.BYTES + length || checksum != checksum(body)) {
            throw new IOException("the entry is truncated or damaged");
        }
        long revision = ByteBuffer.wrap(body).getLong();
        if (revision == state.revision() + 1) {
            byte[] entry = Arrays.copyOfRange(body, Long.BYTES, body.length);
            state = state.apply(entry).orElseThrow(() -> new IOException("the entry's preconditions do not hold"));
        } else if (revision > state.revision()) {
            throw new IOException("entry " + revision + " does not follow revision " + state.revision());
        }
        return (long) HEADER_SIZE + length;
    }

    /** Appends the entry that produced the next state. Call {@link #sync} to make it durable. */
    public void append(GroupState next, byte[] entry) throws IOException {
        if (next.revision() != state.revision() + 1) {
            replace(next);
            return;
        }
        byte[] body = ByteBuffer.allocate(Long.BYTES + entry.length)
                .putLong(next.revision())
                .put(entry)
                .array();
        ByteBuffer frame = ByteBuffer.allocate(HEADER_SIZE + entry.length);
        frame.putInt(entry.length).putInt(checksum(body)).put(body).flip();
        long start = log.position();
        try {
            while (frame.hasRemaining()) {
                log.write(frame);
            }
        } catch (IOException e) {
            log.truncate(start); // otherwise later entries would be lost along with the partial one
            throw e;
        }
        state = next;
        unsynced = true;
        if (log.position() > MAX_LOG_SIZE) {
            replace(next);
        }
    }

    /** Syncs all appended entries to disk. */
    public void sync() throws IOException {
        if (unsynced) {
            log.force(false);
            unsynced = false;
        }
    }

    /** Replaces the snapshot with the given state and clears the log. */
    public void replace(GroupState next) throws IOException {
        AtomicFiles.replace(directory.resolve("snapshot"), out -> SnapshotCodec.write(next, out));
        log.truncate(0);
        log.position(0);
        log.force(true);
        state = next;
        unsynced = false;
    }

    private static int checksum(byte[] bytes) {
        CRC32C crc = new CRC32C();
        crc.update(bytes);
        return (int) crc.getValue();
    }

    @Override
    public void close() throws IOException {
        sync();
        log.close();
    }
}
