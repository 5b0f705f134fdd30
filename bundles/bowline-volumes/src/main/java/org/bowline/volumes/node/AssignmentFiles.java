package org.bowline.volumes.node;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.bowline.api.identity.HostId;
import org.bowline.base.file.StateFile;
import org.bowline.base.json.Json;
import org.bowline.base.process.FileTree;
import org.bowline.volumes.state.CopyAssignment;
import org.bowline.volumes.state.History;
import org.bowline.volumes.state.SnapshotCatalog;
import org.jspecify.annotations.Nullable;

/**
 * This host's own record of the snapshots that it stores, with one file for each. It outlives a takeover by a host with
 * an older catalog. Thread-safe. Calls block on disk I/O.
 */
final class AssignmentFiles {
    private static final String SUFFIX = ".json";

    private final Path directory;

    // Guarded by this.
    private @Nullable Map<Path, CopyAssignment> loaded;
    private SnapshotCatalog.@Nullable State saved;

    AssignmentFiles(Path directory) {
        this.directory = directory;
    }

    /** Saves the new assignments, and then deletes those that the catalog has withdrawn or replaced. */
    synchronized void update(SnapshotCatalog.State catalog, HostId self) throws IOException {
        if (catalog.equals(saved)) {
            return;
        }
        Map<Path, CopyAssignment> files = files();
        Set<Path> current = new HashSet<>();
        for (CopyAssignment assignment : catalog.assignments(self)) {
            Path file = fileOf(assignment);
            current.add(file);
            if (!files.containsKey(file)) {
                new StateFile(file).write(Json.bytes(assignment));
                files.put(file, assignment);
            }
        }
        for (Map.Entry<Path, CopyAssignment> file : Map.copyOf(files).entrySet()) {
            if (!current.contains(file.getKey()) && isObsolete(file.getValue(), catalog, self)) {
                new StateFile(file.getKey()).delete();
                files.remove(file.getKey());
            }
        }
        saved = catalog;
    }

    /** Returns whether an assignment is known to be on disk. */
    synchronized boolean isSaved(CopyAssignment assignment) {
        return loaded != null && loaded.containsKey(fileOf(assignment));
    }

    private Path fileOf(CopyAssignment assignment) {
        return directory.resolve(assignment.group() + "-" + assignment.serial() + SUFFIX);
    }

    private static boolean isObsolete(CopyAssignment old, SnapshotCatalog.State catalog, HostId self) {
        return catalog.history().contains(old)
                || OfferRules.findListed(OfferRules.asOffered(old.snapshot()), catalog.index())
                        .filter(listed -> listed.holders().containsKey(self))
                        .isPresent();
    }

    /** Returns the assignments that a catalog has never seen. */
    synchronized List<CopyAssignment> unknownTo(History history) throws IOException {
        return files().values().stream()
                .filter(assignment -> !history.contains(assignment))
                .toList();
    }

    private Map<Path, CopyAssignment> files() throws IOException {
        if (loaded == null) {
            Map<Path, CopyAssignment> found = new HashMap<>();
            List<Path> children = Files.notExists(directory) ? List.of() : FileTree.children(directory);
            for (Path file : children) {
                if (file.toString().endsWith(SUFFIX)) {
                    new StateFile(file)
                            .readOrSetAside(bytes -> Json.read(bytes, CopyAssignment.class))
                            .ifPresent(assignment -> found.put(file, assignment));
                }
            }
            loaded = found;
        }
        return loaded;
    }
}
