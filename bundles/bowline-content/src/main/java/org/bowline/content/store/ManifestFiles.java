package org.bowline.content.store;

import java.io.BufferedOutputStream;
import java.io.ByteArrayInputStream;
import java.io.Closeable;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.util.Map;
import java.util.Optional;
import org.bowline.api.content.Digest;
import org.bowline.base.file.AtomicFiles;
import org.bowline.base.hash.Sha256;
import org.bowline.content.chunk.Chunk;
import org.bowline.content.chunk.ChunkList;
import org.bowline.content.chunk.Digests;
import org.bowline.content.chunk.Manifest;

/** The manifests on disk. Safe for use by any thread; calls wait for the disk. */
public final class ManifestFiles {
    private static final int BUFFER = 1 << 10; // bytes; an upload of a folder has thousands of drafts
    private static final int SHORT = 1 << 10; // bytes; read at once, so that a fetch of tiny items keeps no files open

    private final StoreLayout layout;
    private final StoreCapacity capacity;
    private final SweepLock gate;
    private final ParallelForce force;

    ManifestFiles(StoreLayout layout, StoreCapacity capacity, SweepLock gate, ParallelForce force) {
        this.layout = layout;
        this.capacity = capacity;
        this.gate = gate;
        this.force = force;
    }

    /** Whether it is here, for a caller that relies on it and has noted that before: no sweep deletes it. */
    public boolean hold(Digest digest) throws IOException {
        return gate.store(digest, () -> Files.exists(layout.object(digest)));
    }

    /** Its bytes as they are; empty if it is not here. The caller closes them. */
    public Optional<InputStream> bytes(Digest digest) throws IOException {
        return ChunkFiles.openFile(layout.object(digest));
    }

    /** Opens one that must be here. The caller closes it. */
    public ChunkList.Opened open(Digest digest) throws IOException {
        Path file = layout.object(digest);
        return ChunkList.manifest(
                Files.size(file) <= SHORT
                        ? new ByteArrayInputStream(Files.readAllBytes(file))
                        : Files.newInputStream(file));
    }

    /** Begins a manifest; the caller closes the draft, kept or not. */
    public Draft draft() throws IOException {
        return new Draft();
    }

    /**
     * Moves drafts to their places; all are on the disk when this returns.
     *
     * @param drafts by what {@link Draft#end} answered
     * @param note notes that something needs them, before a sweep could delete them
     */
    public void keepAll(Map<Digest, Draft> drafts, Note note) throws IOException {
        force.all(drafts.values().stream().map(draft -> draft.file).toList());
        gate.store(drafts.keySet(), () -> {
            for (Map.Entry<Digest, Draft> draft : drafts.entrySet()) {
                draft.getValue().move(draft.getKey());
            }
            AtomicFiles.force(layout.objects());
            note.note();
            return drafts;
        });
    }

    /** Notes that something needs a manifest. */
    public interface Note {
        void note() throws IOException;
    }

    /** A manifest being written. Not safe for use by several threads. */
    public final class Draft implements Closeable {
        private final Path file = layout.newTemporary();
        private final MessageDigest sha = Sha256.digest();
        private final DataOutputStream out;
        private long length;

        private Draft() throws IOException {
            out = new DataOutputStream(new DigestOutputStream(
                    new BufferedOutputStream(Files.newOutputStream(file, StandardOpenOption.CREATE_NEW), BUFFER), sha));
        }

        public void head(Manifest manifest) throws IOException {
            manifest.write(out);
            length += Manifest.HEAD;
        }

        public void chunk(Chunk chunk) throws IOException {
            raw(chunk.encode());
        }

        /** Bytes as another host sent them. */
        public void raw(byte[] bytes) throws IOException {
            out.write(bytes);
            length += bytes.length;
        }

        /** Bytes so far. */
        public long length() {
            return length;
        }

        /** Ends it: what it holds names it. */
        public Digest end() throws IOException {
            out.close();
            return Digests.named(sha.digest());
        }

        /** As {@link #keepAll}, for this one alone. */
        public void keep(Digest digest, Note note) throws IOException {
            keepAll(Map.of(digest, this), note);
        }

        private void move(Digest digest) throws IOException {
            Path place = layout.object(digest);
            if (!Files.exists(place)) {
                capacity.take(length);
            }
            Files.move(file, place, StandardCopyOption.ATOMIC_MOVE);
        }

        @Override
        public void close() throws IOException {
            out.close();
            Files.deleteIfExists(file);
        }
    }
}
