package org.bowline.driver.kubernetes.volume;

import java.io.IOException;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.atomic.LongAdder;
import java.util.regex.Pattern;
import org.bowline.base.file.AtomicFiles;
import org.bowline.base.json.Json;
import org.bowline.base.process.FileTree;

/**
 * The volumes on this host. Each is a directory with {@code volume.json} and the application's files in {@code data}.
 * Thread-safe; calls block on disk I/O.
 *
 * @param root outside the agent's data directory, so that purging the package does not delete it
 */
record LocalVolumes(Path root) {
    private static final Pattern NAME = Pattern.compile("pvc-[0-9a-f-]{36}");
    private static final String DESCRIPTION = "volume.json";

    /**
     * A volume.
     *
     * @param name the name of its PersistentVolume
     * @param claim the claim that it was created for, as {@code namespace/name}
     * @param cluster the id of the cluster that created it
     * @param bytes the size of its files, rounded up to two significant digits so that it rarely changes
     */
    record Volume(String name, String claim, String cluster, long bytes) {
        Volume {
            if (name == null
                    || claim == null
                    || cluster == null
                    || !NAME.matcher(name).matches()
                    || !claim.matches("[a-z0-9./-]{3,320}")
                    || !cluster.matches("\\w{1,64}")) {
                throw new IllegalArgumentException("invalid volume");
            }
        }
    }

    /** Creates a volume unless it exists, and returns the directory to mount. */
    Path create(Volume volume) throws IOException {
        Files.createDirectories(
                root, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
        Path directory = root.resolve(volume.name());
        Path data = directory.resolve("data");
        if (!Files.exists(directory.resolve(DESCRIPTION))) {
            Files.setPosixFilePermissions(Files.createDirectories(data), PosixFilePermissions.fromString("rwxrwxrwx"));
            AtomicFiles.replace(directory.resolve(DESCRIPTION), Json.bytes(volume));
            AtomicFiles.force(root);
        }
        return data;
    }

    Path data(String name) {
        if (!NAME.matcher(name).matches()) {
            throw new IllegalArgumentException("invalid volume");
        }
        return root.resolve(name).resolve("data");
    }

    /** Creates a volume from flushed files. It is assembled next to them, and appears with one rename. */
    void importFiles(Volume volume, Path files) throws IOException {
        Path staged = Files.createDirectory(files.resolveSibling(volume.name()));
        Files.move(files, staged.resolve("data"));
        AtomicFiles.replace(staged.resolve(DESCRIPTION), Json.bytes(volume));
        AtomicFiles.move(staged, root.resolve(volume.name()));
    }

    /** Lists and measures the volumes, which reads the metadata of all their files. */
    List<Volume> list() throws IOException {
        List<Volume> volumes = new ArrayList<>();
        for (Path directory : Files.isReadable(root) ? FileTree.children(root) : List.<Path>of()) {
            if (NAME.matcher(directory.getFileName().toString()).matches()
                    && Files.exists(directory.resolve(DESCRIPTION))) {
                // A damaged description must not hide the data from a plan.
                Volume stored = Json.parse(
                                Files.readString(directory.resolve(DESCRIPTION), StandardCharsets.ISO_8859_1),
                                Volume.class)
                        .orElseGet(
                                () -> new Volume(directory.getFileName().toString(), "unknown/unknown", "unknown", 0));
                long bytes = new BigDecimal(size(directory.resolve("data")))
                        .round(new MathContext(2, RoundingMode.UP))
                        .longValue();
                volumes.add(new Volume(stored.name(), stored.claim(), stored.cluster(), bytes));
            }
        }
        volumes.sort(Comparator.comparing(Volume::name));
        return volumes;
    }

    private static long size(Path directory) throws IOException {
        LongAdder bytes = new LongAdder();
        Files.walkFileTree(directory, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
                bytes.add(attributes.size());
                return FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFileFailed(Path file, IOException e) {
                return FileVisitResult.CONTINUE; // the application deleted the file during the walk
            }
        });
        return bytes.sum();
    }

    /** Erases a volume, unless it is mounted. The description goes last, so an interrupted deletion stays listed. */
    void erase(Volume volume) throws IOException {
        if (Files.readAllLines(Path.of("/proc/self/mountinfo"), StandardCharsets.ISO_8859_1).stream()
                .anyMatch(line -> line.contains(volume.name()))) {
            throw new IOException("a pod is still using the volume");
        }
        FileTree.delete(root.resolve(volume.name()).resolve("data"));
        FileTree.delete(root.resolve(volume.name()));
    }
}
