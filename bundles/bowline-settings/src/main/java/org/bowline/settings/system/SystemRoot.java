package org.bowline.settings.system;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntPredicate;
import org.bowline.base.file.AtomicFiles;
import org.bowline.base.process.SystemProgram;

/**
 * The files of an operating system: the one that runs, or one that lies in another folder. The agent makes its own
 * files for itself alone, so everything here is given its mode.
 */
record SystemRoot(Path root) {
    private static final String DIRECTORY = "rwxr-xr-x";
    private static final String FILE = "rw-r--r--";
    private static final int NO_PROGRAM = 127; // as a shell says it
    private static final int NO_UNIT = 5; // as systemctl says it

    /** Old files may be written in anything; what stays of them stays byte for byte. */
    private static final Charset BYTES = StandardCharsets.ISO_8859_1;

    /** Where a path such as {@code /etc/passwd} lies. */
    Path of(String path) {
        return root.resolve(path.substring(1));
    }

    boolean has(String path) {
        return Files.exists(of(path), LinkOption.NOFOLLOW_LINKS);
    }

    /** The text of that file; empty if there is none. */
    String read(String path) throws IOException {
        return Files.exists(of(path)) ? Files.readString(of(path), BYTES) : "";
    }

    /**
     * Makes the file hold that, as a whole or not at all.
     *
     * @param text empty: there must be no such file
     * @return whether it was otherwise
     */
    boolean write(String path, String text) throws IOException {
        Path file = of(path);
        if (text.isEmpty()) {
            return has(path) && Files.deleteIfExists(file);
        }
        boolean link = Files.isSymbolicLink(file);
        if (!link && Files.exists(file) && Files.readString(file, BYTES).equals(text)) {
            return false;
        }
        directory(file.resolveSibling("."));
        Path next = next(file);
        try {
            Files.writeString(next, text, BYTES);
        } catch (AccessDeniedException e) {
            throw (IOException) new AccessDeniedException(path).initCause(e);
        }
        Files.setPosixFilePermissions(next, PosixFilePermissions.fromString(FILE));
        replace(file, next);
        return true;
    }

    /** Copies a file, or the link that it is, as a whole or not at all; it is safe on the disk. */
    void copy(String from, String to) throws IOException {
        Path next = next(of(to));
        Files.copy(
                of(from),
                next,
                LinkOption.NOFOLLOW_LINKS,
                StandardCopyOption.COPY_ATTRIBUTES,
                StandardCopyOption.REPLACE_EXISTING);
        replace(of(to), next);
    }

    /** Hidden, and without the suffix by which folders of parts are read. */
    private static Path next(Path file) {
        return file.resolveSibling("." + file.getFileName() + ".bowline");
    }

    private static void replace(Path file, Path next) throws IOException {
        if (!Files.isSymbolicLink(next)) {
            AtomicFiles.force(next);
        }
        AtomicFiles.move(next, file);
    }

    /** Makes the folder with all above it that are missing. */
    private static void directory(Path wanted) throws IOException {
        List<Path> missing = new ArrayList<>();
        Path path = wanted.normalize();
        while (path != null && !Files.exists(path)) {
            missing.add(0, path);
            path = path.getParent();
        }
        for (Path next : missing) {
            Files.createDirectory(next);
            Files.setPosixFilePermissions(next, PosixFilePermissions.fromString(DIRECTORY));
        }
    }

    /**
     * Tells the operating system of what was written; waits until it has taken note. Nobody is told where another one
     * than the running one was changed.
     *
     * @param command without anything that a shell would read otherwise
     * @param set whether there is anything to take note of; else nobody need be there to do so
     */
    void run(String command, boolean set) throws IOException {
        if (root.getNameCount() > 0) {
            return;
        }
        IntPredicate absent = code -> code == NO_PROGRAM || code == NO_UNIT && command.startsWith("systemctl ");
        SystemProgram.run(
                command, List.of("sh", "-c", "umask 022 && exec " + command), code -> !set && absent.test(code));
    }
}
