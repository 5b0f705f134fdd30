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
 * The files of an operating system, under either {@code /} or another root directory. The agent's umask makes new files
 * private, so this class sets all modes explicitly.
 */
record SystemRoot(Path root) {
    private static final String DIRECTORY = "rwxr-xr-x";
    private static final String FILE = "rw-r--r--";
    private static final int NO_PROGRAM = 127; // the shell's exit code for "command not found"
    private static final int NO_UNIT = 5; // systemctl's exit code for an unknown unit

    /** Preserves the bytes of existing files, whatever their encoding. */
    private static final Charset BYTES = StandardCharsets.ISO_8859_1;

    /** Resolves a path such as {@code /etc/passwd} against the root directory. */
    Path of(String path) {
        return root.resolve(path.substring(1));
    }

    /** Returns whether {@code /etc} is unwritable, because the agent is not root or the mount is read-only. */
    boolean isReadOnly() {
        return has("/etc") && !Files.isWritable(of("/etc"));
    }

    boolean has(String path) {
        return Files.exists(of(path), LinkOption.NOFOLLOW_LINKS);
    }

    /** Returns the contents of a file, or an empty string if it does not exist. */
    String read(String path) throws IOException {
        return Files.exists(of(path)) ? Files.readString(of(path), BYTES) : "";
    }

    /**
     * Writes a file atomically.
     *
     * @param text the contents; empty to delete the file
     * @return whether the file changed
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
        createDirectories(file.resolveSibling("."));
        Path next = next(file);
        try {
            Files.writeString(next, text, BYTES);
        } catch (AccessDeniedException e) { // report the target rather than the temporary file
            throw (IOException) new AccessDeniedException(path).initCause(e);
        }
        Files.setPosixFilePermissions(next, PosixFilePermissions.fromString(FILE));
        replace(file, next);
        return true;
    }

    /** Copies a file or symbolic link atomically, and flushes it to disk. */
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

    /**
     * Returns a hidden temporary name with a different extension, so that programs that scan drop-in directories ignore
     * the file.
     */
    private static Path next(Path file) {
        return file.resolveSibling("." + file.getFileName() + ".bowline");
    }

    private static void replace(Path file, Path next) throws IOException {
        if (!Files.isSymbolicLink(next)) {
            AtomicFiles.force(next);
        }
        AtomicFiles.move(next, file);
    }

    /** Creates a directory and any missing parents. */
    private static void createDirectories(Path target) throws IOException {
        List<Path> missing = new ArrayList<>();
        Path path = target.normalize();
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
     * Runs a command that makes the operating system reload its configuration, and waits for it. Does nothing if the
     * root directory is not {@code /}.
     *
     * @param command a shell command, which must not contain untrusted input
     * @param set whether the setting has values; if not, a missing program or unit is not an error
     */
    void run(String command, boolean set) throws IOException {
        if (root.getNameCount() > 0) {
            return;
        }
        IntPredicate absent = code -> code == NO_PROGRAM || (code == NO_UNIT && command.startsWith("systemctl "));
        SystemProgram.run(
                command, List.of("sh", "-c", "umask 022 && exec " + command), code -> !set && absent.test(code));
    }
}
