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
 * Manages the log directory and its files, which are accessible only to their owner. Each file is named {@code <number
 * of the first line, 16 digits>.jsonl}.
 */
record LogFiles(Path directory) {
    private static final Pattern NAME = Pattern.compile("[0-9]{16}\\.jsonl");

    private static final String RESERVE = "reserve";
    private static final int RESERVE_BYTES = 64 << 10;

    /** Creates the directory if necessary and restricts access to its owner. */
    void prepare() throws IOException {
        if (!Files.exists(directory, LinkOption.NOFOLLOW_LINKS)) {
            Files.createDirectories(directory, mode("rwx------"));
        }
        Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwx------"));
    }

    /** Returns all log files, oldest first. */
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
            throw e.getCause(); // the disk failed during the listing
        }
    }

    /** Durably creates an empty log file, or reuses an existing empty one. */
    LogFileSnapshot create(long first) throws IOException {
        Path file = directory.resolve(String.format(Locale.ROOT, "%016d.jsonl", first));
        if (!Files.exists(file) || Files.size(file) > 0) {
            Files.createFile(file, mode("rw-------"));
        }
        force();
        return new LogFileSnapshot(file, first, 0);
    }

    /**
     * Creates the reserve file, which sets aside enough space to log that the disk is full.
     *
     * @throws IOException if there is not enough space; no partial file is left behind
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

    /** Deletes the reserve file to free its space, and returns whether it existed. */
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
     * Syncs the directory. This requires a channel, and channels are closed when their thread is interrupted. An
     * interrupted writer must not lose its line, so the interrupt is deferred until the sync completes.
     */
    private void force() throws IOException {
        boolean interrupted = Thread.interrupted();
        try {
            while (!tryForce()) {
                interrupted = Thread.interrupted();
            }
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    /** Syncs the directory, and returns false if the thread was interrupted first. */
    private boolean tryForce() throws IOException {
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
