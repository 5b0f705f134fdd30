package org.bowline.settings.files;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.InvalidPathException;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.bowline.api.content.CatalogItem;
import org.bowline.base.file.StateFile;
import org.bowline.base.json.Json;
import org.bowline.base.process.HostManagement;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes and deletes files to match a selection, and never touches files that it did not write. Each file is recorded
 * before it is written, so the old, new and partial versions can all be recognised after a crash. Not thread-safe.
 */
final class FolderReconciler {
    private static final Logger LOG = LoggerFactory.getLogger(FolderReconciler.class);
    private static final int MAX_MISSING = 16; // missing versions remembered per path

    /**
     * The persistent record of written files.
     *
     * @param folders the directories that were created for the files
     * @param missing versions that have disappeared from their path, oldest first. They may be on an unmounted disk or
     *     hidden by a mount, and must be recognised when they reappear.
     */
    record Inventory(List<WrittenFile> files, Set<String> folders, List<WrittenFile> missing) {
        Inventory {
            missing = Objects.requireNonNullElse(missing, List.of());
        }
    }

    private final Path root;
    private final ContentFileWriter writer;
    private final StateFile file;
    private Inventory saved;

    /**
     * @param root the directory that represents {@code /}
     * @param inventory the file that records what has been written
     */
    FolderReconciler(Path root, ContentFileWriter writer, Path inventory) throws IOException {
        this.root = root;
        this.writer = writer;
        file = new StateFile(inventory);
        saved = file.readOrSetAside(bytes -> Json.read(bytes, Inventory.class))
                .orElse(new Inventory(List.of(), Set.of(), List.of()));
    }

    /** Returns whether no managed files or directories remain. */
    boolean isEmpty() {
        return saved.files().isEmpty() && saved.folders().isEmpty();
    }

    /**
     * Brings the files in line with the selection. If one file fails, the others are still written.
     *
     * @param writing called before the first write, because writing can take a long time
     * @return an error message for each file that failed
     * @throws IOException if the inventory cannot be written, or the writer was stopped
     */
    List<String> reconcile(FileSelection selection, Runnable writing) throws IOException {
        return new Round(selection).run(writing);
    }

    private interface Step {
        void run() throws IOException;
    }

    /** The state of one reconciliation pass. */
    private final class Round {
        private final FileSelection selection;
        private final Map<String, WrittenFile> present = new TreeMap<>(); // by path
        private final Set<WrittenFile> unchecked = new LinkedHashSet<>(); // state unknown after an I/O error
        private final Map<String, List<WrittenFile>> missing = new TreeMap<>(); // by path, oldest first
        private final Set<String> folders = new TreeSet<>(Comparator.reverseOrder()); // subdirectories first
        private final Set<String> problems = new LinkedHashSet<>();
        private final List<WrittenFile> planned = new ArrayList<>();

        Round(FileSelection selection) {
            this.selection = selection;
            folders.addAll(saved.folders());
            saved.missing().forEach(this::recordMissing);
        }

        List<String> run(Runnable writing) throws IOException {
            Set<WrittenFile> versions = new LinkedHashSet<>(saved.files());
            versions.addAll(saved.missing());
            for (WrittenFile known : versions) {
                if (!attempt(known.path(), () -> checkOrDelete(known))) {
                    unchecked.add(known);
                }
            }
            for (String folder : List.copyOf(folders)) {
                if (!selection.keepsFolder(folder)) {
                    attempt(folder, () -> deleteIfEmpty(folder));
                }
            }
            for (Map.Entry<String, CatalogItem> desired : selection.byPath().entrySet()) {
                attempt(desired.getKey(), () -> plan(desired.getKey(), desired.getValue()));
            }
            save();
            if (!planned.isEmpty()) {
                writing.run();
                writeAll();
            }
            return List.copyOf(problems);
        }

        private void checkOrDelete(WrittenFile known) throws IOException {
            try (SecureFolder folder = SecureFolder.open(root, known.folder())) {
                if (folder.stat(known.name()).filter(known::matches).isEmpty()) {
                    folder.deleteFile(known.temporaryName()); // left behind if the agent was killed
                    recordMissing(known);
                } else if (selection.keeps(known)) {
                    present.put(known.path(), known);
                } else {
                    folder.deleteFile(known.name());
                }
            } catch (NotDirectoryException e) {
                LOG.debug("The directory of {} no longer exists", known.path(), e);
                recordMissing(known);
            }
        }

        private void recordMissing(WrittenFile file) {
            if (selection.isSelected(file.path())) {
                List<WrittenFile> versions = missing.computeIfAbsent(file.path(), path -> new ArrayList<>());
                if (!versions.contains(file)) {
                    versions.add(file);
                }
                if (versions.size() > MAX_MISSING) {
                    versions.remove(0);
                }
            }
        }

        private void deleteIfEmpty(String path) throws IOException {
            Path folder = Path.of(path);
            try (SecureFolder parent = SecureFolder.open(root, folder.resolveSibling(""))) {
                parent.deleteFolder(folder.getName(folder.getNameCount() - 1));
                folders.remove(path);
            } catch (NotDirectoryException e) {
                folders.remove(path); // its parent no longer exists
            } catch (DirectoryNotEmptyException e) {
                LOG.trace("{} still contains files", path, e);
            }
        }

        private void plan(String path, CatalogItem item) throws IOException {
            Optional<WrittenFile> before = Optional.ofNullable(present.get(path));
            if (selection.isHeld(item)
                    && before.filter(own -> selection.isCurrent(own, item)).isEmpty()) {
                WrittenFile next = nextVersion(path, item, before);
                writer.prepare(next, before, folders);
                planned.add(next);
            }
        }

        /**
         * Reuses the original timestamp when a missing version is rewritten, so that repeated attempts do not grow the
         * inventory.
         */
        private WrittenFile nextVersion(String path, CatalogItem item, Optional<WrittenFile> before) {
            Optional<WrittenFile> last = Stream.concat(before.stream(), missing.getOrDefault(path, List.of()).stream())
                    .max(Comparator.comparingLong(WrittenFile::modified));
            long time = Math.max(
                    Instant.now().getEpochSecond(),
                    last.map(WrittenFile::modified).orElse(0L) + 1);
            return last.filter(version -> selection.isCurrent(version, item))
                    .orElseGet(() -> new WrittenFile(
                            path, item.digest(), item.size(), time, selection.owner(), selection.mode()));
        }

        /**
         * If a write fails, the file stays in the inventory until the next pass, because the failure may have occurred
         * after the rename.
         */
        private void writeAll() throws IOException {
            List<WrittenFile> all = List.copyOf(planned);
            planned.clear();
            for (WrittenFile next : all) {
                if (attempt(next.path(), () -> writer.write(next, Optional.ofNullable(present.get(next.path()))))) {
                    present.put(next.path(), next);
                } else {
                    unchecked.add(next);
                }
            }
            save();
        }

        private void save() throws IOException {
            List<WrittenFile> files = new ArrayList<>(present.values());
            files.addAll(unchecked);
            files.addAll(planned);
            Inventory next = new Inventory(
                    files,
                    Set.copyOf(folders),
                    missing.values().stream().flatMap(List::stream).toList());
            if (!next.equals(saved)) {
                file.write(Json.bytes(next));
                saved = next;
            }
        }

        /** Runs a step and returns whether it succeeded. */
        private boolean attempt(String path, Step step) throws InterruptedIOException {
            try {
                step.run();
                return true;
            } catch (InterruptedIOException e) {
                throw e;
            } catch (IOException | InvalidPathException e) {
                problems.add(problem(path, e));
                return false;
            }
        }
    }

    /** Builds a readable error message. The JDK's messages refer to the temporary file, or consist only of a path. */
    private static String problem(String path, Exception e) {
        if (e instanceof NotDirectoryException other) {
            return other.getFile() + " is a link or a file, not a directory. Move it, or choose another directory";
        } else if (e instanceof FileAlreadyExistsException) {
            return path + " was not written by Bowline, or has been modified. Move or delete it";
        } else if (HostManagement.isPermissionError(e)) {
            return "The agent needs root to write " + path + ". " + HostManagement.FIX;
        }
        String reason =
                e instanceof FileSystemException file && file.getReason() != null ? file.getReason() : e.getMessage();
        return path + ": " + reason;
    }
}
