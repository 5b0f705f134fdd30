package org.bowline.content.upload;

import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.api.content.Digest;
import org.bowline.api.content.Uploads.Upload;
import org.bowline.base.hash.Sha256;
import org.bowline.content.chunk.Chunk;
import org.bowline.content.chunk.ChunkList;
import org.bowline.content.chunk.Chunker;
import org.bowline.content.chunk.ChunkingParameters;
import org.bowline.content.chunk.Cutter;
import org.bowline.content.chunk.Digests;
import org.bowline.content.chunk.Manifest;
import org.bowline.content.store.DiskContentStore;
import org.bowline.content.store.ManifestFiles;
import org.jspecify.annotations.Nullable;

/**
 * An unfinished upload. Between requests, only the hash state is kept in memory, and the bytes after the last chunk are
 * on disk. After a restart the stored data is hashed again, because the hash state cannot be saved.
 */
final class OpenUpload {
    /** The digest and chunking parameters of a complete upload. */
    record Completed(Digest digest, ChunkingParameters chunking) {}

    /** Exclusive access to the upload, held until the claim is closed. */
    interface Claim extends AutoCloseable {
        @Override
        void close();
    }

    /** The hash of all data so far, and a cutter positioned after its last chunk. */
    private record HashState(MessageDigest sha, Cutter cutter) {}

    private final String id;
    private final UploadDescription description;
    private final UploadFiles files;
    private final DiskContentStore store;

    // Held while appending, finishing or cancelling.
    private final ReentrantLock lock = new ReentrantLock();

    // Guarded by lock, except that any thread may read offset.
    private volatile long offset;
    private long cut;
    private long added; // bytes that were new to the store
    private boolean dropped;
    private boolean ended;
    private @Nullable HashState hashState;

    private volatile long touched; // monotonic time
    private volatile @Nullable SenderStream sender; // set while a request is sending data

    OpenUpload(String id, UploadDescription description, UploadFiles files, DiskContentStore store) {
        this.id = id;
        this.description = description;
        this.files = files;
        this.store = store;
    }

    /** Restores the offset from the data on disk. */
    void reopen() throws IOException {
        hashState = null;
        cut = 0;
        files.chunks().forEach(chunk -> cut += chunk.length());
        offset = cut + files.tail(cut).length;
        added = cut; // an estimate, because the exact number is not saved
    }

    Upload view() {
        SenderStream now = sender;
        return new Upload(
                id,
                description.name(),
                offset,
                length(),
                description.actor(),
                now == null ? OptionalLong.empty() : OptionalLong.of(now.count()));
    }

    UploadDescription description() {
        return description;
    }

    /** Returns the number of bytes that have been received and flushed to disk. */
    long offset() {
        return offset;
    }

    boolean isBy(String user) {
        return description.actor().name().equals(user);
    }

    UploadFiles files() {
        return files;
    }

    /**
     * Returns the number of announced bytes that are still expected, or 0 if the upload has been idle for longer than
     * the timeout.
     *
     * @param now a {@link System#nanoTime} value
     */
    long reserved(long now, Duration timeout) {
        boolean left = !lock.isLocked() && idleNanos(now) >= timeout.toNanos();
        return left || length().isEmpty() ? 0 : Math.max(0, description.length() - offset);
    }

    private OptionalLong length() {
        return description.length() == UploadDescription.UNKNOWN
                ? OptionalLong.empty()
                : OptionalLong.of(description.length());
    }

    /** Records activity on the upload. */
    void touch(long now) {
        touched = now;
    }

    /** Returns the nanoseconds since the last activity. */
    long idleNanos(long now) {
        return now - touched;
    }

    /** Claims the upload without waiting, and throws if another request holds it. */
    Claim claim() throws RefusedException {
        Claim claim = claimIfIdle()
                .orElseThrow(() -> new RefusedException(
                        Refusal.UPLOAD_OFFSET, "Another request is already sending data for this upload"));
        if (dropped) {
            claim.close();
            throw unknown(id);
        }
        return claim;
    }

    /** Claims the upload without waiting, or returns empty if another request holds it. */
    Optional<Claim> claimIfIdle() {
        return lock.tryLock() ? Optional.of(lock::unlock) : Optional.empty();
    }

    /** Like {@link #claim()}, but also registers the sender's stream so that {@link #take} can abort it. */
    Claim claim(SenderStream bytes) throws RefusedException {
        Claim claim = claim();
        sender = bytes;
        return () -> {
            sender = null;
            claim.close();
        };
    }

    /**
     * Claims the upload. If another request is sending data, it is first aborted with the given exception. Blocks only
     * on disk I/O.
     */
    Claim take(RefusedException reason) throws IOException {
        try {
            do {
                SenderStream now = sender;
                if (now != null) {
                    now.end(reason);
                }
            } while (!lock.tryLock(1, TimeUnit.SECONDS));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("Interrupted while waiting for the upload lock");
        }
        return lock::unlock;
    }

    static RefusedException unknown(String id) {
        return new RefusedException(Refusal.UPLOAD_UNKNOWN, "Upload " + id + " does not exist");
    }

    /** Appends the whole stream. The caller must hold the claim. */
    void append(long at, InputStream in) throws IOException {
        if (at != offset) {
            throw new RefusedException(
                    Refusal.UPLOAD_OFFSET, "The upload must resume at byte " + offset + ", not " + at);
        }
        HashState before = restored();
        Chunker chunker = chunker(before);
        write(before, chunker, sink -> chunker.feed(in, sink));
    }

    /**
     * Returns how many more bytes may be appended. Nothing may be appended after the final chunk, because that chunk
     * can be shorter than the minimum.
     */
    private long bytesLeft() {
        if (ended) {
            return 0;
        }
        return description.length() == UploadDescription.UNKNOWN ? Long.MAX_VALUE : description.length() - offset;
    }

    /** Checks for lost chunks. A lost chunk has to be sent again, along with everything after it. */
    private void requireChunks() throws IOException {
        long before = offset;
        if (files.repair()) {
            reopen();
        }
        if (offset != before) {
            throw new RefusedException(
                    Refusal.UPLOAD_OFFSET, "Part of the upload was lost on disk; resume at byte " + offset);
        }
    }

    /** Writes the last chunks. The caller must hold the claim. */
    Completed end() throws IOException {
        requireChunks();
        if (description.length() > offset) {
            throw new RefusedException(
                    Refusal.UPLOAD_TRUNCATED,
                    "Only " + offset + " of " + description.length() + " bytes were received");
        }
        HashState before = restored();
        Chunker chunker = chunker(before);
        write(before, chunker, chunker::finish);
        ended = true;
        return new Completed(Digests.from(copy(before.sha()).digest()), chunker.chunking());
    }

    /** Returns the number of bytes that were new to this host. Call this after {@link #end}. */
    long added() {
        return added;
    }

    /** Writes the upload's manifest. Call this after {@link #end}, while holding the claim. */
    void manifest(Completed whole, ManifestFiles.Draft draft) throws IOException {
        ChunkList list = files.chunks();
        draft.head(new Manifest(whole.digest(), offset, whole.chunking(), list.left()));
        list.forEach(draft::chunk);
    }

    /**
     * Reads the upload from an offset. Call this after {@link #end}, while holding the claim. The caller closes the
     * stream.
     */
    InputStream read(long from) throws IOException {
        return store.read(files.chunks(), from);
    }

    /** Returns the leading bytes for file type detection. Call this after {@link #end}, while holding the claim. */
    byte[] begin() throws IOException {
        try (InputStream in = read(0)) {
            return in.readNBytes(FileTypeDetector.LENGTH);
        }
    }

    /** Deletes the upload. The caller must hold the claim. */
    void drop() throws IOException {
        dropped = true;
        store.uploadIndex().end(id);
        files.delete();
    }

    private interface Feeding {
        void into(Chunker.Sink sink) throws IOException;
    }

    /** Splits, stores and flushes the data. After a failure, the offset shows how much was kept. */
    private void write(HashState before, Chunker chunker, Feeding feeding) throws IOException {
        ChunkList.Visitor stored = chunk -> store.uploadIndex().add(id, description.length(), chunk);
        try (ChunkWriter writer = new ChunkWriter(store, files, cut, stored)) {
            try {
                feeding.into(new Storing(before.sha(), writer, bytesLeft()));
            } finally {
                settle(chunker, writer);
            }
        }
    }

    private void settle(Chunker chunker, ChunkWriter writer) throws IOException {
        boolean settled = false;
        try {
            cut = writer.settle();
            added += writer.added();
            byte[] tail = chunker.tail();
            if (tail.length > 0) {
                files.tail(cut, tail);
            }
            offset = cut + tail.length;
            settled = true;
        } finally {
            if (!settled) {
                reopen();
            }
        }
    }

    private static final class Storing implements Chunker.Sink {
        private final MessageDigest sha;
        private final ChunkWriter writer;
        private long left;

        Storing(MessageDigest sha, ChunkWriter writer, long left) {
            this.sha = sha;
            this.writer = writer;
            this.left = left;
        }

        @Override
        public void read(byte[] bytes, int off, int len) throws IOException {
            left -= len;
            if (left < 0) {
                throw new RefusedException(Refusal.UPLOAD_TOO_LONG, "The upload is longer than its announced length");
            }
            sha.update(bytes, off, len);
        }

        @Override
        public void chunk(byte[] bytes, int off, int len) throws IOException {
            writer.put(bytes, off, len);
        }
    }

    private HashState restored() throws IOException {
        if (hashState == null) {
            requireChunks();
            hashState = restore();
        }
        return hashState;
    }

    private Chunker chunker(HashState before) throws IOException {
        Chunker chunker = new Chunker(before.cutter());
        chunker.restore(files.tail(cut));
        return chunker;
    }

    private HashState restore() throws IOException {
        MessageDigest sha = Sha256.digest();
        Cutter cutter = new Cutter();
        files.chunks().forEach(chunk -> {
            byte[] bytes = bytes(chunk);
            sha.update(bytes);
            cutter.replay(bytes);
        });
        sha.update(files.tail(cut));
        ended = cutter.hasEnded();
        return new HashState(sha, cutter);
    }

    private byte[] bytes(Chunk chunk) throws IOException {
        return store.chunks()
                .read(chunk.digest())
                .orElseThrow(() -> new FileNotFoundException("Chunk " + chunk.digest() + " is missing from the store"));
    }

    private static MessageDigest copy(MessageDigest sha) {
        try {
            return (MessageDigest) sha.clone();
        } catch (CloneNotSupportedException e) {
            throw new IllegalStateException("The platform's SHA-256 implementation does not support cloning", e);
        }
    }
}
