package org.bowline.content.store;

import java.io.BufferedOutputStream;
import java.io.ByteArrayInputStream;
import java.io.Closeable;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.ClosedChannelException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.bowline.api.content.Digest;
import org.bowline.base.file.AtomicFiles;
import org.bowline.base.hash.Sha256;
import org.bowline.content.chunk.Chunk;
import org.bowline.content.chunk.ChunkList;
import org.bowline.content.chunk.Digests;
import org.bowline.content.chunk.Manifest;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Stores manifests on disk. Thread-safe; calls block on disk I/O. */
public final class ManifestFiles {
    private static final Logger LOG = LoggerFactory.getLogger(ManifestFiles.class);
    private static final int BUFFER = 1 << 10; // bytes; a folder upload has thousands of drafts
    private static final int SHORT = 1 << 10; // bytes; shorter manifests are read whole, so no file stays open

    private final StoreLayout layout;
    private final StoreCapacity capacity;
    private final SweepLock sweepLock;
    private final ParallelForce force;
    private final Runnable onDamage;

    /** @param onDamage called when a manifest was corrupt; must not block */
    ManifestFiles(
            StoreLayout layout, StoreCapacity capacity, SweepLock sweepLock, ParallelForce force, Runnable onDamage)
            throws IOException {
        this.layout = layout;
        this.capacity = capacity;
        this.sweepLock = sweepLock;
        this.force = force;
        this.onDamage = onDamage;
        capacity.add(all().stream()
                .mapToLong(digest -> layout.object(digest).toFile().length())
                .sum());
    }

    List<Digest> all() throws IOException {
        List<Digest> digests = new ArrayList<>();
        try (DirectoryStream<Path> files =
                Files.newDirectoryStream(layout.objects(), "[0-9a-f]".repeat(2 * Digests.LENGTH))) {
            files.forEach(file -> digests.add(Digests.from(file)));
        }
        return digests;
    }

    /** Deletes a manifest unless a writer has claimed it during this sweep. Returns the number of bytes freed. */
    long delete(Digest digest) throws IOException {
        return sweepLock.exclusively(() -> {
            long size = layout.object(digest).toFile().length();
            if (sweepLock.isFresh(digest) || !Files.deleteIfExists(layout.object(digest))) {
                return 0L;
            }
            capacity.release(size);
            return size;
        });
    }

    /** Returns whether a manifest is stored and intact. A corrupt one is moved aside, so that it is fetched again. */
    public boolean verify(Digest digest) throws IOException {
        if (!Files.exists(layout.object(digest))) {
            return false; // any peer can cause this, so it must not block the writers
        }
        return isIntact(digest)
                || sweepLock.exclusively(() -> {
                    boolean replaced = isIntact(digest);
                    Path file = layout.object(digest);
                    if (!replaced && Files.exists(file)) {
                        Files.move(file, layout.damaged(digest), StandardCopyOption.ATOMIC_MOVE);
                        capacity.release(Files.size(layout.damaged(digest)));
                        onDamage.run();
                        LOG.warn("{} is corrupt, and will be fetched again", file);
                    }
                    return replaced;
                });
    }

    private boolean isIntact(Digest digest) throws IOException {
        Optional<InputStream> found = bytes(digest);
        if (found.isEmpty()) {
            return false;
        }
        try (InputStream in = found.get()) {
            return Digests.digest(in).equals(digest);
        } catch (ClosedChannelException e) {
            throw e; // this thread was interrupted, which is not a disk failure
        } catch (IOException e) {
            LOG.warn("Cannot read the manifest {}", digest, e);
            return false;
        }
    }

    /**
     * Returns whether the manifest is stored, and protects it from the current sweep. The caller must already have
     * recorded that it needs the manifest.
     */
    public boolean hold(Digest digest) throws IOException {
        return sweepLock.store(digest, () -> Files.exists(layout.object(digest)));
    }

    /** Opens the raw bytes of a manifest, or returns empty if it is not stored. The caller closes the stream. */
    public Optional<InputStream> bytes(Digest digest) throws IOException {
        try {
            return Optional.of(Files.newInputStream(layout.object(digest)));
        } catch (NoSuchFileException e) {
            return Optional.empty();
        }
    }

    /** Opens a manifest that must exist. The caller closes it. */
    public ChunkList.Opened open(Digest digest) throws IOException {
        Path file = layout.object(digest);
        return ChunkList.manifest(
                Files.size(file) <= SHORT
                        ? new ByteArrayInputStream(Files.readAllBytes(file))
                        : Files.newInputStream(file));
    }

    /** Starts a new manifest. The caller closes the draft, whether or not it is kept. */
    public Draft draft() throws IOException {
        return new Draft();
    }

    /**
     * Moves drafts into the store and flushes them to disk.
     *
     * @param drafts the drafts, keyed by the result of {@link Draft#end}
     * @param note records a reference to the manifests before a sweep can delete them
     */
    public void keepAll(Map<Digest, Draft> drafts, Note note) throws IOException {
        force.all(drafts.values().stream().map(draft -> draft.file).toList());
        sweepLock.store(drafts.keySet(), () -> {
            for (Map.Entry<Digest, Draft> draft : drafts.entrySet()) {
                draft.getValue().move(draft.getKey());
            }
            AtomicFiles.force(layout.objects());
            note.note();
            return drafts;
        });
    }

    /** Records a reference to a manifest. */
    public interface Note {
        void note() throws IOException;
    }

    /** A manifest that is being written. Not thread-safe. */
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

        /** Appends raw bytes received from another host. */
        public void raw(byte[] bytes) throws IOException {
            out.write(bytes);
            length += bytes.length;
        }

        /** Returns the number of bytes written so far. */
        public long length() {
            return length;
        }

        /** Finishes the manifest and returns its digest. */
        public Digest end() throws IOException {
            out.close();
            return Digests.from(sha.digest());
        }

        /** Calls {@link #keepAll} for this draft only. */
        public void keep(Digest digest, Note note) throws IOException {
            keepAll(Map.of(digest, this), note);
        }

        private void move(Digest digest) throws IOException {
            Path target = layout.object(digest);
            if (!Files.exists(target)) {
                capacity.take(length);
            }
            Files.move(file, target, StandardCopyOption.ATOMIC_MOVE);
        }

        @Override
        public void close() throws IOException {
            out.close();
            Files.deleteIfExists(file);
        }
    }
}
