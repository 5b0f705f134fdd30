package org.bowline.audit.log;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.ClosedByInterruptException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.bowline.base.file.AtomicFiles;

/**
 * The directory of the log, which its owner alone may enter, and its files {@code <number of the first line, 16
 * digits>.jsonl}, which its owner alone may read.
 */
record LogFiles(Path directory) {
    private static final Pattern NAME = Pattern.compile("[0-9]{16}\\.jsonl");

    private static final String RESERVE = "reserve";
    private static final int RESERVE_BYTES = 64 << 10;

    /** Makes the directory if need be, and shuts it to others. */
    void prepare() throws IOException {
        if (!Files.exists(directory, LinkOption.NOFOLLOW_LINKS)) {
            Files.createDirectories(directory, mode("rwx------"));
        }
        Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwx------"));
    }

    /** All files, the oldest first. */
    List<LogFileSnapshot> list() throws IOException {
        try (Stream<Path> all = Files.list(directory)) {
            List<LogFileSnapshot> found = new ArrayList<>();
            for (Path file : all.filter(one -> NAME.matcher(name(one)).matches())
                    .sorted()
                    .toList()) {
                found.add(new LogFileSnapshot(file, Long.parseLong(name(file).substring(0, 16)), Files.size(file)));
            }
            return found;
        } catch (UncheckedIOException e) {
            throw e.getCause(); // of a disk that fails while it is listed
        }
    }

    /** A new, empty file; safe when this returns. An empty one that is there already is taken. */
    LogFileSnapshot create(long first) throws IOException {
        Path file = directory.resolve(String.format(Locale.ROOT, "%016d.jsonl", first));
        if (!Files.exists(file) || Files.size(file) > 0) {
            Files.createFile(file, mode("rw-------"));
        }
        force();
        return new LogFileSnapshot(file, first, 0);
    }

    /**
     * Lays bytes by, for the one line that says that the disk is full.
     *
     * @throws IOException if there is no space for them; nothing is left of them
     */
    void reserve() throws IOException {
        Path file = directory.resolve(RESERVE);
        if (Files.exists(file)) {
            return;
        }
        byte[] bytes = new byte[RESERVE_BYTES];
        Arrays.fill(bytes, (byte) '.');
        AtomicFiles.replace(file, bytes);
    }

    /** Deletes the reserve, so that its space is free; whether there was one. */
    boolean release() throws IOException {
        boolean released = Files.deleteIfExists(directory.resolve(RESERVE));
        if (released) {
            force();
        }
        return released;
    }

    void delete(LogFileSnapshot extent) throws IOException {
        Files.deleteIfExists(extent.file());
        force();
    }

    /**
     * Only a channel can do that to a directory, and an interrupt closes it. Whoever writes a line may be interrupted
     * and loses no line by it, so that waits until this is done.
     */
    private void force() throws IOException {
        boolean interrupted = Thread.interrupted();
        try {
            while (!forced()) {
                interrupted = Thread.interrupted();
            }
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    /** Whether it was done before an interrupt came. */
    private boolean forced() throws IOException {
        try {
            AtomicFiles.force(directory);
            return true;
        } catch (ClosedByInterruptException e) {
            return false;
        }
    }

    private static String name(Path file) {
        return String.valueOf(file.getFileName());
    }

    private static FileAttribute<Set<PosixFilePermission>> mode(String mode) {
        return PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(mode));
    }
}
