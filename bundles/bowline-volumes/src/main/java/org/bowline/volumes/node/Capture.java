package org.bowline.volumes.node;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.locks.LockSupport;
import org.bowline.api.content.Digest;
import org.bowline.api.content.chunks.ChunkStore;
import org.bowline.volumes.files.PageChecksums;
import org.bowline.volumes.files.VolumeScanner;
import org.bowline.volumes.keys.KeyId;
import org.bowline.volumes.keys.VolumeKey;
import org.bowline.volumes.state.Snapshot;
import org.bowline.volumes.tree.ChunkCodec;
import org.jspecify.annotations.Nullable;

/** One crash-consistent snapshot of several volumes on this host. Not thread-safe; the owner closes it. */
final class Capture implements Closeable {
    private static final int ATTEMPTS = 5;
    private static final int REHEARSALS = 2;
    private static final Duration RETRY_DELAY = Duration.ofSeconds(2);

    private final ChunkStore store;
    private final Map<String, VolumeScanner> scanners = new TreeMap<>(); // by volume
    private final Map<String, KeyId> keys = new HashMap<>(); // by volume
    private final PageChecksums checksums = new PageChecksums();
    private Instant time = Instant.now();
    private Duration pause = Duration.ZERO;

    Capture(ChunkStore store) {
        this.store = store;
    }

    /** @param base the root of a complete earlier snapshot with the same key, or null */
    void add(String volume, Path directory, VolumeKey key, @Nullable Digest base) throws IOException {
        if (!Files.isDirectory(directory)) {
            throw new IOException(directory + " does not exist");
        }
        keys.put(volume, key.id());
        scanners.put(volume, new VolumeScanner(store, new ChunkCodec(key), directory, base, checksums));
    }

    /** Returns the contents of each volume, which are then on disk. */
    Map<String, Snapshot.Contents> run(List<PodFreezer.Hook> hooks, Duration maxPause) throws IOException {
        for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
            long start = System.nanoTime();
            for (VolumeScanner scanner : scanners.values()) {
                scanner.copy();
            }
            boolean slow = System.nanoTime() - start >= maxPause.toNanos(); // a scan does less work than a copy
            if (slow && !isUnmounted()) {
                rehearse(maxPause);
            }
            boolean consistent = scanWhilePaused(hooks, maxPause);
            Map<String, Snapshot.Contents> contents = new HashMap<>();
            for (Map.Entry<String, VolumeScanner> volume : scanners.entrySet()) {
                VolumeScanner scanner = volume.getValue();
                contents.put(volume.getKey(), merge(volume.getKey(), scanner));
            }
            if (consistent) {
                store.flush();
                return contents;
            }
            LockSupport.parkNanos(RETRY_DELAY.toNanos());
        }
        throw new IOException("the pods could not be paused, because they kept starting or stopping");
    }

    /** Scans while the pods run, and throws if that takes too long, so that they are not paused in vain. */
    private void rehearse(Duration maxPause) throws IOException {
        for (int attempt = 0; attempt < REHEARSALS; attempt++) { // the first one also catches up with a long copy
            Duration needed = Duration.ZERO;
            for (VolumeScanner scanner : scanners.values()) {
                needed = needed.plus(scanner.rehearse());
            }
            if (needed.compareTo(maxPause) < 0) {
                return;
            }
        }
        throw tooLong(maxPause);
    }

    private static IOException tooLong(Duration maxPause) {
        return new IOException(
                "the pods would be paused for more than %d s. Raise maxPauseSeconds, or use a file system with reflinks"
                        .formatted(maxPause.toSeconds()));
    }

    /** Like {@link #run}, but the pods keep writing, so the result only shortens a later snapshot. */
    Map<String, Snapshot.Contents> runWithoutPause() throws IOException {
        Map<String, Snapshot.Contents> contents = new HashMap<>();
        for (Map.Entry<String, VolumeScanner> volume : scanners.entrySet()) {
            VolumeScanner scanner = volume.getValue();
            scanner.copy();
            contents.put(volume.getKey(), merge(volume.getKey(), scanner));
        }
        store.flush();
        return contents;
    }

    private Snapshot.Contents merge(String volume, VolumeScanner scanner) throws IOException {
        KeyId key = Objects.requireNonNull(keys.get(volume));
        return new Snapshot.Contents(scanner.merge(), key, time, scanner.bytes(), pause.toMillis());
    }

    /** Returns false if a pod has started or stopped, and so may have written during the scan. */
    private boolean scanWhilePaused(List<PodFreezer.Hook> hooks, Duration maxPause) throws IOException {
        Optional<Set<Path>> pods = PodFreezer.findPods(scanners.keySet());
        if (pods.isEmpty()) {
            return false;
        }
        if (pods.get().isEmpty() && hooks.isEmpty()) {
            return scanUnmounted();
        }
        try (PodFreezer freezer = new PodFreezer(pods.get(), hooks, maxPause)) {
            freezer.freeze();
            time = Instant.now();
            for (VolumeScanner scanner : scanners.values()) {
                scanner.scan(() -> {
                    if (freezer.hasExpired()) {
                        throw tooLong(maxPause);
                    }
                });
            }
            boolean consistent = PodFreezer.findPods(scanners.keySet()).equals(pods) && freezer.isFrozen();
            pause = freezer.pause();
            return consistent;
        } catch (NoSuchFileException e) {
            return false; // the cgroup of a pod that has stopped
        }
    }

    /** Needs no freezer and no watchdog process. Returns false if a pod has mounted a volume during the scan. */
    private boolean scanUnmounted() throws IOException {
        time = Instant.now();
        pause = Duration.ZERO;
        for (VolumeScanner scanner : scanners.values()) {
            scanner.scan(() -> {});
        }
        return isUnmounted();
    }

    private boolean isUnmounted() throws IOException {
        return PodFreezer.findPods(scanners.keySet()).filter(Set::isEmpty).isPresent();
    }

    @Override
    public void close() {
        scanners.values().forEach(VolumeScanner::close);
    }
}
