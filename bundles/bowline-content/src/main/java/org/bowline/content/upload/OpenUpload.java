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
 * One upload that is not finished. Between requests only the state of its digest is in memory; the bytes that are not
 * cut into chunks yet are on disk. After a restart the stored bytes are hashed again, because the state of a digest
 * cannot be written to disk.
 */
final class OpenUpload {
    /** All bytes of a finished upload. */
    record Whole(Digest digest, ChunkingParameters cutting) {}

    /** The right to change it, until closed. */
    interface Claim extends AutoCloseable {
        @Override
        void close();
    }

    /** The digest of all bytes so far, and the cutter that has passed their chunks. */
    private record Known(MessageDigest sha, Cutter cutter) {}

    private final String id;
    private final UploadDescription description;
    private final UploadFiles files;
    private final DiskContentStore store;

    // Held by whoever appends, finishes or cancels.
    private final ReentrantLock lock = new ReentrantLock();

    // Guarded by lock; offset is read by anyone.
    private volatile long offset;
    private long cut;
    private long added; // bytes of it that the store did not have
    private boolean dropped;
    private boolean ended;
    private @Nullable Known known;

    private volatile long touched; // nano time
    private volatile @Nullable SenderStream sender; // while a request brings bytes

    OpenUpload(String id, UploadDescription description, UploadFiles files, DiskContentStore store) {
        this.id = id;
        this.description = description;
        this.files = files;
        this.store = store;
    }

    /** Finds out how many bytes are on the disk. */
    void reopen() throws IOException {
        known = null;
        cut = 0;
        files.chunks().forEach(chunk -> cut += chunk.length());
        offset = cut + files.tail(cut).length;
        added = cut; // as far as is known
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

    /** Bytes taken in and safe on disk. */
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
     * Bytes still to come, as far as announced; none once nobody has sent any for so long.
     *
     * @param now nano time
     */
    long promised(long now, Duration kept) {
        boolean left = !lock.isLocked() && untouched(now) >= kept.toNanos();
        return left || length().isEmpty() ? 0 : Math.max(0, description.length() - offset);
    }

    private OptionalLong length() {
        return description.length() == UploadDescription.UNKNOWN
                ? OptionalLong.empty()
                : OptionalLong.of(description.length());
    }

    /** Notes that somebody still uses it. */
    void touch(long now) {
        touched = now;
    }

    /** Nanoseconds since it was touched. */
    long untouched(long now) {
        return now - touched;
    }

    /** Takes the lock at once, or refuses: another request holds it. */
    Claim claim() throws RefusedException {
        Claim claim = claimIfIdle()
                .orElseThrow(() ->
                        new RefusedException(Refusal.UPLOAD_OFFSET, "Another request is sending bytes of this upload"));
        if (dropped) {
            claim.close();
            throw unknown(id);
        }
        return claim;
    }

    /** Takes the lock at once; empty if another request holds it. */
    Optional<Claim> claimIfIdle() {
        return lock.tryLock() ? Optional.of(lock::unlock) : Optional.empty();
    }

    /** As {@link #claim()}, for bytes of that sender: {@link #take} ends them. */
    Claim claim(SenderStream bytes) throws RefusedException {
        Claim claim = claim();
        sender = bytes;
        return () -> {
            sender = null;
            claim.close();
        };
    }

    /**
     * Takes the lock away from the request that sends bytes, which fails with that exception; waits only for the disk.
     */
    Claim take(RefusedException why) throws IOException {
        try {
            do {
                SenderStream now = sender;
                if (now != null) {
                    now.end(why);
                }
            } while (!lock.tryLock(1, TimeUnit.SECONDS));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted");
        }
        return lock::unlock;
    }

    static RefusedException unknown(String id) {
        return new RefusedException(Refusal.UPLOAD_UNKNOWN, "No upload " + id);
    }

    /** Under the claim: appends all of the stream. */
    void append(long at, InputStream in) throws IOException {
        if (at != offset) {
            throw new RefusedException(Refusal.UPLOAD_OFFSET, "The upload goes on at byte " + offset + ", not " + at);
        }
        Known before = restored();
        Chunker chunker = chunker(before);
        write(before, chunker, sink -> chunker.feed(in, sink));
    }

    /** How many more bytes may follow; none after the last chunk, because that one may be short. */
    private long bytesLeft() {
        if (ended) {
            return 0;
        }
        return description.length() == UploadDescription.UNKNOWN ? Long.MAX_VALUE : description.length() - offset;
    }

    /** If the disk has lost a chunk, it has to be sent again with all that followed it. */
    private void requireChunks() throws IOException {
        long before = offset;
        if (files.mend()) {
            reopen();
        }
        if (offset != before) {
            throw new RefusedException(
                    Refusal.UPLOAD_OFFSET, "The disk has lost some of the upload: it goes on at byte " + offset);
        }
    }

    /** Under the claim: cuts the last chunks. */
    Whole end() throws IOException {
        requireChunks();
        if (description.length() > offset) {
            throw new RefusedException(
                    Refusal.UPLOAD_TRUNCATED, offset + " of " + description.length() + " bytes have come");
        }
        Known before = restored();
        Chunker chunker = chunker(before);
        write(before, chunker, chunker::finish);
        ended = true;
        return new Whole(Digests.named(copy(before.sha()).digest()), chunker.cutting());
    }

    /** After {@link #end}: how many of its bytes this host did not have before. */
    long added() {
        return added;
    }

    /** Under the claim, after {@link #end}: writes its manifest. */
    void manifest(Whole whole, ManifestFiles.Draft draft) throws IOException {
        ChunkList list = files.chunks();
        draft.head(new Manifest(whole.digest(), offset, whole.cutting(), list.left()));
        list.forEach(draft::chunk);
    }

    /** Under the claim, after {@link #end}: its bytes from an offset; the caller closes them. */
    InputStream read(long from) throws IOException {
        return store.read(files.chunks(), from);
    }

    /** Under the claim, after {@link #end}: the bytes that tell its kind. */
    byte[] begin() throws IOException {
        try (InputStream in = read(0)) {
            return in.readNBytes(FileTypeDetector.LENGTH);
        }
    }

    /** Under the claim: deletes all of it. */
    void drop() throws IOException {
        dropped = true;
        store.uploadIndex().end(id);
        files.delete();
    }

    private interface Feeding {
        void into(Chunker.Sink sink) throws IOException;
    }

    /** Cuts, stores and forces to the disk. If it fails, the offset tells how much was kept. */
    private void write(Known before, Chunker chunker, Feeding feeding) throws IOException {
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
                throw new RefusedException(Refusal.UPLOAD_TOO_LONG, "More bytes came than were announced");
            }
            sha.update(bytes, off, len);
        }

        @Override
        public void chunk(byte[] bytes, int off, int len) throws IOException {
            writer.put(bytes, off, len);
        }
    }

    private Known restored() throws IOException {
        if (known == null) {
            requireChunks();
            known = restore();
        }
        return known;
    }

    private Chunker chunker(Known before) throws IOException {
        Chunker chunker = new Chunker(before.cutter());
        chunker.restore(files.tail(cut));
        return chunker;
    }

    private Known restore() throws IOException {
        MessageDigest sha = Sha256.digest();
        Cutter cutter = new Cutter();
        files.chunks().forEach(chunk -> {
            byte[] bytes = bytes(chunk);
            sha.update(bytes);
            cutter.replay(bytes);
        });
        sha.update(files.tail(cut));
        ended = cutter.hasEnded();
        return new Known(sha, cutter);
    }

    private byte[] bytes(Chunk chunk) throws IOException {
        try (InputStream in = store.chunks()
                .open(chunk.digest())
                .orElseThrow(() -> new FileNotFoundException("no " + chunk.digest()))) {
            return in.readAllBytes();
        }
    }

    private static MessageDigest copy(MessageDigest sha) {
        try {
            return (MessageDigest) sha.clone();
        } catch (CloneNotSupportedException e) {
            throw new IllegalStateException("the platform's SHA-256 can be cloned", e);
        }
    }
}
