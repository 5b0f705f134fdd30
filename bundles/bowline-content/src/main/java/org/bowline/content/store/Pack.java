package org.bowline.content.store;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.bowline.base.file.AtomicFiles;
import org.bowline.content.chunk.Chunk;
import org.bowline.content.chunk.ChunkingParameters;
import org.bowline.content.chunk.Digests;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A file of {@link ChunkRecord}s. It is appended to by one {@link PackWriter}, and never changes afterwards.
 *
 * <p>A finished pack has an index file, which is only a cache: if it is missing or invalid, the pack is scanned. The
 * index consists of these fields, big-endian: the size of the pack (8 bytes); for each record, its SHA-256 (32), length
 * (4) and offset (4); and the CRC-32 of all that (4).
 *
 * <p>Thread-safe; calls block on disk I/O.
 */
final class Pack {
    /** No record starts at or beyond this offset. Compaction needs at most this much free space. */
    static final int MAX_SIZE = 64 << 20; // bytes

    static final String SUFFIX = ".pack";
    static final String INDEX_SUFFIX = ".index";

    private static final Logger LOG = LoggerFactory.getLogger(Pack.class);
    private static final int ENTRY = Chunk.ENCODED + Integer.BYTES; // bytes
    private static final int MAX_INDEX = 4 << 20; // bytes; more than a PackWriter writes
    private static final int MAX_RECORD =
            ChunkRecord.headerLength(ChunkingParameters.MAX_CHUNK) + ChunkingParameters.MAX_CHUNK;
    private static final int PAGE = 4096; // bytes

    /** One record of a pack. The hash is not a {@code Digest}, because creating those would slow down the start. */
    record Entry(byte[] hash, ChunkRecord record) {}

    private final Path file;
    private final int number;
    private final AtomicLong bytes = new AtomicLong();
    private boolean damaged; // guarded by this
    private volatile boolean unreadable;

    /** @param number identifies the pack in the {@link ChunkIndex} */
    Pack(Path file, int number) {
        this.file = file;
        this.number = number;
    }

    Path file() {
        return file;
    }

    int number() {
        return number;
    }

    /** The bytes that count towards the quota: the size of the file without the headers of its records. */
    AtomicLong bytes() {
        return bytes;
    }

    private Path indexFile() {
        return file.resolveSibling(String.valueOf(file.getFileName()).replace(SUFFIX, INDEX_SUFFIX));
    }

    /** Lists the records of a finished pack. If there is no valid index, reads the whole pack and writes one. */
    List<Entry> entries() throws IOException {
        Optional<List<Entry>> indexed = readIndex();
        if (indexed.isPresent()) {
            return indexed.get();
        }
        AtomicFiles.force(file); // a killed agent leaves unflushed data
        List<Entry> entries = scan();
        writeIndex(entries);
        return entries;
    }

    private Optional<List<Entry>> readIndex() {
        try (InputStream in = Files.newInputStream(indexFile())) {
            ByteBuffer index = ByteBuffer.wrap(in.readNBytes(MAX_INDEX));
            int end = index.limit() - Integer.BYTES;
            if (end % ENTRY != Long.BYTES
                    || index.getInt(end) != ChunkRecord.checksum(index.slice(0, end))
                    || index.getLong() != Files.size(file)) {
                return Optional.empty();
            }
            List<Entry> entries = new ArrayList<>(end / ENTRY);
            while (index.position() < end) {
                byte[] hash = new byte[Digests.LENGTH];
                int length = index.get(hash).getInt();
                entries.add(new Entry(hash, new ChunkRecord(this, index.getInt(), length)));
            }
            return Optional.of(entries);
        } catch (IOException e) {
            LOG.debug("Cannot read the index of {}", file, e);
            return Optional.empty();
        }
    }

    /** Saves the index. The pack must have been flushed. A failure only makes the next start slower. */
    synchronized void writeIndex(List<Entry> entries) {
        if (damaged) {
            return;
        }
        try {
            ByteBuffer index = ByteBuffer.allocate(Long.BYTES + entries.size() * ENTRY + Integer.BYTES);
            index.putLong(Files.size(file));
            entries.forEach(entry -> index.put(entry.hash())
                    .putInt(entry.record().length())
                    .putInt(entry.record().offset()));
            index.putInt(ChunkRecord.checksum(index.slice(0, index.position())));
            Files.write(indexFile(), index.array());
        } catch (IOException e) {
            LOG.warn("Cannot write the index of {}; it will be rebuilt at the next start", file, e);
        }
    }

    /**
     * Keeps this pack until the next start reads it again. The error may be temporary, and if it is not, the file
     * system must not reuse the bad sectors.
     */
    void markUnreadable() {
        unreadable = true;
        markDamaged();
    }

    boolean isUnreadable() {
        return unreadable;
    }

    /** Deletes the index, so that the next start does not mistake a corrupt record for an intact one. */
    synchronized void markDamaged() {
        damaged = true;
        try {
            Files.deleteIfExists(indexFile());
        } catch (IOException e) {
            LOG.warn("Cannot delete the index of the damaged pack {}", file, e);
        }
    }

    /**
     * Reads the whole pack, and returns the records that match their SHA-256 and checksums. After a corrupt record, the
     * scan searches for the next header.
     */
    List<Entry> scan() throws IOException {
        List<Entry> entries = new ArrayList<>();
        try (RandomAccessFile in = new RandomAccessFile(file.toFile(), "r")) {
            int size = (int) Math.min(in.length(), MAX_SIZE + MAX_RECORD);
            ByteBuffer window =
                    ByteBuffer.allocate(Math.min(size, 3 * MAX_RECORD)).limit(0);
            long budget = 8L * MAX_SIZE; // bytes to hash; uploaded data may be full of fake headers
            for (int offset = 0; offset < Math.min(size, MAX_SIZE) && budget > 0; ) {
                if (window.remaining() < Math.min(MAX_RECORD, size - offset)) {
                    int from = offset + window.remaining();
                    window.compact().limit(Math.min(window.capacity(), size - offset));
                    read(in, from, window);
                    window.rewind();
                }
                int length = declaredLength(window);
                int step = 1;
                if (length > 0) {
                    budget -= length;
                    int data = window.position() + ChunkRecord.headerLength(length);
                    Chunk chunk = new Chunk(Digests.digest(window.array(), data, length), length);
                    byte[] header = ChunkRecord.header(chunk, window.array(), data);
                    if (Arrays.equals(header, 0, header.length, window.array(), window.position(), data)) {
                        entries.add(new Entry(Digests.bytes(chunk.digest()), new ChunkRecord(this, offset, length)));
                        step = header.length + length;
                    }
                }
                offset += step;
                window.position(window.position() + step);
            }
            if (budget <= 0) {
                markUnreadable();
            }
        }
        return entries;
    }

    /** Returns the length of the chunk at the window's position, or 0 if no complete record starts there. */
    private static int declaredLength(ByteBuffer window) {
        if (window.remaining() < ChunkRecord.CHECKSUMS || window.getInt(window.position()) != ChunkRecord.MAGIC) {
            return 0;
        }
        int length = window.getInt(window.position() + ChunkRecord.CHECKSUMS - Integer.BYTES);
        boolean valid = length > 0 && length <= ChunkingParameters.MAX_CHUNK;
        return valid && ChunkRecord.headerLength(length) + length <= window.remaining() ? length : 0;
    }

    /**
     * Fills the buffer. Unreadable pages become zeros, so that a bad sector costs only the records that it contains.
     */
    private void read(RandomAccessFile in, int from, ByteBuffer into) throws IOException {
        for (int at = from; into.hasRemaining(); ) {
            int start = into.arrayOffset() + into.position();
            int count;
            try {
                in.seek(at);
                count = in.read(into.array(), start, into.remaining());
            } catch (IOException e) {
                LOG.debug("Cannot read {} at byte {}", file, at, e);
                markUnreadable();
                count = Math.min(into.remaining(), PAGE - at % PAGE);
                Arrays.fill(into.array(), start, start + count, (byte) 0);
            }
            if (count < 0) {
                throw new EOFException(file + " was truncated while it was being read");
            }
            at += count;
            into.position(into.position() + count);
        }
    }

    synchronized void delete() throws IOException {
        Files.deleteIfExists(indexFile());
        Files.deleteIfExists(file);
    }
}
