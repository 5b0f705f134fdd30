package org.bowline.backup;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.bowline.base.file.AtomicFiles;
import org.bowline.base.hash.Sha256;
import org.bowline.base.process.FileTree;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The scheduled backups of one {@link BackupSeries}. Their names contain a serial number, so retention does not depend
 * on the clock.
 */
record BackupDirectory(Path path, String series) {
    private static final Logger LOG = LoggerFactory.getLogger(BackupDirectory.class);
    private static final String INCOMPLETE = "-incomplete";
    private static final List<String> IN_MEMORY = List.of("tmpfs", "ramfs", "devtmpfs");

    /** Reads a backup, and returns what is missing or outdated in it. Throws if it is damaged. */
    interface Verifier {
        List<String> verify(InputStream backup) throws IOException;
    }

    record Added(String name, List<String> gaps) {}

    /** If the disk is not mounted, backups would fill the host's own disk, and be lost with it. */
    void requireOtherDisk(Path data) throws IOException {
        if (!isOnOtherDisk(path, data)) {
            throw missingDisk(path);
        }
    }

    static IOException missingDisk(Path directory) {
        return new IOException(directory + " is not a directory on a separately mounted disk");
    }

    /** Returns whether a directory exists, and is not in memory, on the root file system or on that of the data. */
    static boolean isOnOtherDisk(Path directory, Path data) throws IOException {
        return directory.isAbsolute()
                && Files.isDirectory(directory)
                && !List.of(device(data), device(directory.getRoot())).contains(device(directory))
                && !IN_MEMORY.contains(Files.getFileStore(directory).type());
    }

    private static Object device(Path file) throws IOException {
        return Files.getAttribute(file, "unix:dev");
    }

    /**
     * Writes a backup. The oldest ones are deleted only once it has been read back, and the last complete one is always
     * kept.
     *
     * @param repeat whether the backup repeats an incomplete one. It is then discarded unless it is complete, and
     *     expires nothing
     */
    Added add(int keep, boolean repeat, AtomicFiles.Content content, Verifier verifier) throws IOException {
        String prefix =
                "site-" + Sha256.hex(series.getBytes(StandardCharsets.UTF_8)).substring(0, 8) + "-";
        List<String> old = FileTree.children(path).stream()
                .map(file -> file.getFileName().toString())
                .filter(name -> name.matches(prefix + "\\d{6}-[\\d-]{10}(" + INCOMPLETE + ")?\\.tar\\.gz\\.age"))
                .sorted(Comparator.reverseOrder())
                .toList();
        int serial = old.isEmpty() ? 1 : Integer.parseInt(old.get(0).split("-")[2]) + 1;
        String stem = "%s%06d-%s".formatted(prefix, serial, LocalDate.now(ZoneOffset.UTC));
        Added added;
        Path partial = path.resolve(prefix + "partial");
        try {
            Files.deleteIfExists(partial);
            try (OutputStream out = Files.newOutputStream(partial, StandardOpenOption.CREATE_NEW)) {
                content.writeTo(out);
            }
            AtomicFiles.force(partial);
            dropFromCache(partial);
            try (InputStream in = new BufferedInputStream(Files.newInputStream(partial))) {
                List<String> gaps = verifier.verify(in);
                if (repeat && !gaps.isEmpty()) {
                    throw new IOException("The backup is still incomplete. " + String.join(" ", gaps));
                }
                added = new Added(stem + (gaps.isEmpty() ? "" : INCOMPLETE) + ".tar.gz.age", gaps);
            }
            AtomicFiles.move(partial, path.resolve(added.name()));
        } finally {
            Files.deleteIfExists(partial);
        }
        if (!repeat) {
            expire(old, keep, added);
        }
        return added;
    }

    /** @param old the backups before the added one, newest first */
    private void expire(List<String> old, int keep, Added added) throws IOException {
        List<String> expired = new ArrayList<>(old.stream().skip(keep - 1L).toList());
        if (!added.gaps().isEmpty()) {
            old.stream().filter(name -> !name.contains(INCOMPLETE)).findFirst().ifPresent(expired::remove);
        }
        for (String name : expired) {
            Files.delete(path.resolve(name));
        }
    }

    /** Makes the next read come from the disk. Java has no posix_fadvise, which GNU dd calls for these arguments. */
    private static void dropFromCache(Path file) {
        try {
            new ProcessBuilder("dd", "if=" + file, "iflag=nocache", "count=0")
                    .redirectError(ProcessBuilder.Redirect.DISCARD)
                    .start()
                    .onExit()
                    .join();
        } catch (IOException e) {
            LOG.warn("Cannot run dd, so {} may be verified from memory: {}", file, e.getMessage());
        }
    }
}
