package org.bowline.backup;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Stream;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.api.audit.Audit;
import org.bowline.api.identity.BackupPart;
import org.bowline.api.identity.BackupPart.Kind;
import org.bowline.base.file.StateFile;
import org.bowline.base.json.Json;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tracks the registered {@link BackupPart}s. Every part that was ever registered is recorded in
 * {@code data/backup/parts.json}, so that backups stay complete while a module is being replaced. Thread-safe.
 */
final class BackupParts {
    /** The backup rules for the operator's configuration files. */
    static final BackupPart ETC = new Absent("etc", BackupPart.SMALL_FILE);

    private static final Logger LOG = LoggerFactory.getLogger(BackupParts.class);

    private final Path data;
    private final StateFile file;
    private final List<BackupPart> registered = new ArrayList<>();
    private final Map<String, Kind> known = new TreeMap<>(); // by directory
    private final ReentrantLock writingSite = new ReentrantLock();

    /** A part whose module is not running. All of its files are included, subject to a per-file limit in bytes. */
    record Absent(String directory, long limit) implements BackupPart {
        @Override
        public boolean includes(String path) {
            return true;
        }

        @Override
        public long maxSize(String path) {
            return limit;
        }
    }

    /** A part of a site backup that the restore of a single host ignores. */
    private record Skipped(String directory) implements BackupPart {
        @Override
        public Kind kind() {
            return Kind.SITE;
        }

        @Override
        public boolean includes(String path) {
            return false;
        }

        @Override
        public long maxSize(String path) {
            return Long.MAX_VALUE;
        }
    }

    private record Stored(Map<String, Kind> parts) {}

    BackupParts(Path data) throws IOException {
        this.data = data;
        this.file = new StateFile(data.resolve("backup/parts.json"));
        file.readOrDelete(bytes -> Map.copyOf(Json.read(bytes, Stored.class).parts()))
                .ifPresent(known::putAll);
    }

    /** Returns whether the given file of a part should be included in a backup. */
    static boolean includes(BackupPart part, String path) {
        return Stream.of(".copy", ".tmp", StateFile.DAMAGED).noneMatch(path::endsWith) && part.includes(path);
    }

    synchronized void add(BackupPart part) {
        registered.add(part);
        remember(part);
    }

    synchronized void remove(BackupPart part) {
        registered.remove(part);
    }

    /** Records the part so that its directory is included in all future backups. */
    synchronized void remember(BackupPart part) {
        if (BackupManifest.isDirectory(part.directory()) && known.put(part.directory(), part.kind()) != part.kind()) {
            try {
                file.write(Json.bytes(new Stored(known)));
            } catch (IOException e) {
                LOG.warn("Cannot write {}; will retry at the next startup", file.path(), e);
            }
        }
    }

    synchronized List<BackupPart> registered() {
        return List.copyOf(registered);
    }

    private Optional<BackupPart> find(String directory) {
        return registered.stream()
                .filter(part -> part.directory().equals(directory))
                .findFirst();
    }

    private boolean exists(String directory) {
        return Files.exists(data.resolve(directory), LinkOption.NOFOLLOW_LINKS);
    }

    /**
     * Returns the parts of a new backup, in the order in which they are written.
     *
     * @throws RefusedException {@code BEING_UPDATED} if the module required to back up a part is unavailable
     */
    synchronized List<BackupPart> toWrite(BackupScope scope) throws RefusedException {
        Map<String, BackupPart> parts = new TreeMap<>();
        registered.forEach(part -> parts.putIfAbsent(part.directory(), part));
        for (Map.Entry<String, Kind> part : known.entrySet()) {
            String directory = part.getKey();
            // The directory of a SITE part is normally absent, and its data is elsewhere.
            boolean hasData = exists(directory) || part.getValue() == Kind.SITE;
            if (parts.containsKey(directory) || !hasData || !scope.includes(part.getValue())) {
                continue;
            }
            if (part.getValue() != Kind.HOST) {
                throw new RefusedException(
                        Refusal.BEING_UPDATED,
                        "The module that backs up data/%s is not running. If it was removed, %s"
                                .formatted(
                                        directory,
                                        part.getValue() == Kind.SITE
                                                ? "install it again"
                                                : "move that directory elsewhere"));
            }
            parts.put(directory, new Absent(directory, BackupPart.LARGE_FILE));
        }
        return parts.values().stream()
                .filter(part -> scope.includes(part.kind()))
                .sorted(Comparator.comparing(BackupPart::kind))
                .toList();
    }

    /**
     * Runs the only site backup of this host. Calls can be nested.
     *
     * @throws RefusedException {@link BackupPart#BUSY} while another thread runs a site backup
     */
    <T> T runSiteBackup(Audit.Action<T> backup) throws IOException {
        if (!writingSite.tryLock()) {
            throw new RefusedException(BackupPart.BUSY, "This host is writing another site backup");
        }
        try {
            return backup.run();
        } finally {
            writingSite.unlock();
        }
    }

    /** See {@link BackupPart#onSiteBackupWritten}. Call it within {@link #runSiteBackup}. */
    void notifyWritten() {
        for (BackupPart part : registered()) {
            try {
                part.onSiteBackupWritten();
            } catch (IOException | RuntimeException e) {
                LOG.warn("The site backup was written, but {} cannot record that", part.directory(), e);
            }
        }
    }

    /** Returns the sum of the parts' {@link BackupPart#estimateSize}. */
    long estimateSize(BackupScope scope) {
        return registered().stream()
                .filter(part -> scope.includes(part.kind()))
                .mapToLong(BackupPart::estimateSize)
                .sum();
    }

    /** Like {@link #toRestore}, but refuses if a {@code SITE} part would not be checked by its module. */
    List<BackupPart> toVerify(BackupManifest manifest, boolean wholeSite) throws RefusedException {
        List<BackupPart> parts = toRestore(manifest, wholeSite);
        BackupManifest.Site site = manifest.site();
        for (BackupPart part : parts) {
            if (part instanceof Absent && site != null && site.parts().contains(part.directory())) {
                throw new RefusedException(
                        Refusal.BEING_UPDATED, "The module that verifies data/" + part.directory() + " is not running");
            }
        }
        return parts;
    }

    /** Returns the parts listed in the manifest, each with the rules that apply on this host. */
    synchronized List<BackupPart> toRestore(BackupManifest manifest, boolean site) {
        List<String> skipped =
                site || manifest.site() == null ? List.of() : manifest.site().parts();
        return manifest.parts().stream()
                .map(directory -> skipped.contains(directory)
                        ? new Skipped(directory)
                        : find(directory).orElse(new Absent(directory, BackupPart.LARGE_FILE)))
                .toList();
    }
}
