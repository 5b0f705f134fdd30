package org.bowline.content.store;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.bowline.api.content.Digest;
import org.bowline.base.file.AtomicFiles;
import org.bowline.base.json.Json;
import org.bowline.content.chunk.Digests;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Small JSON files keyed by digest and cached in memory. Changes are flushed in batches, and never while holding a
 * lock. Thread-safe; reads never block.
 */
public final class ContentReferences<T> {
    private static final Logger LOG = LoggerFactory.getLogger(ContentReferences.class);

    /** Flushes files or directories to disk. May be a no-op if durability is not needed. */
    interface Force {
        void all(Collection<Path> paths) throws IOException;
    }

    private final StoreLayout layout;
    private final Path directory;
    private final Force force;
    private final Map<Digest, T> all = new ConcurrentHashMap<>(); // modified only while holding this lock

    ContentReferences(StoreLayout layout, Path directory, Class<T> type, Force force) throws IOException {
        this.layout = layout;
        this.directory = directory;
        this.force = force;
        try (DirectoryStream<Path> files = Files.newDirectoryStream(directory)) {
            for (Path file : files) {
                load(file, type);
            }
        }
    }

    private void load(Path file, Class<T> type) {
        try {
            all.put(Digests.from(file), Json.read(Files.readAllBytes(file), type));
        } catch (IOException | IllegalArgumentException e) {
            LOG.warn("Cannot read {}; the content will be fetched again if it is still in the catalog", file, e);
        }
    }

    /** Returns a snapshot of all values. */
    public Map<Digest, T> all() {
        return Map.copyOf(all);
    }

    public Optional<T> get(Digest digest) {
        return Optional.ofNullable(all.get(digest));
    }

    public void put(Digest digest, T value) throws IOException {
        putAll(Map.of(digest, value));
    }

    public void putAll(Map<Digest, T> values) throws IOException {
        if (values.isEmpty()) {
            return;
        }
        Map<Digest, Path> written = new HashMap<>();
        try {
            for (Map.Entry<Digest, T> one : values.entrySet()) {
                Path file = layout.newTemporary();
                written.put(one.getKey(), file);
                Files.write(file, Json.MAPPER.writeValueAsBytes(one.getValue()));
            }
            force.all(written.values());
            for (Map.Entry<Digest, T> one : values.entrySet()) {
                move(Objects.requireNonNull(written.get(one.getKey())), one.getKey(), one.getValue());
                written.remove(one.getKey());
            }
            force.all(List.of(directory));
        } finally {
            for (Path left : written.values()) {
                Files.deleteIfExists(left);
            }
        }
    }

    private synchronized void move(Path written, Digest digest, T value) throws IOException {
        Files.move(written, file(digest), StandardCopyOption.ATOMIC_MOVE);
        all.put(digest, value);
    }

    public void remove(Digest digest) throws IOException {
        removeAll(List.of(digest));
    }

    public void removeAll(Collection<Digest> digests) throws IOException {
        boolean any = false;
        for (Digest digest : digests) {
            any |= delete(digest);
        }
        if (any) {
            force.all(List.of(directory));
        }
    }

    private synchronized boolean delete(Digest digest) throws IOException {
        all.remove(digest);
        return Files.deleteIfExists(file(digest));
    }

    /** Flushes one reference to disk, even if this instance does not flush changes automatically. */
    public void force(Digest digest) throws IOException {
        AtomicFiles.force(file(digest));
        AtomicFiles.force(directory);
    }

    private Path file(Digest digest) {
        return directory.resolve(digest.hex());
    }
}
