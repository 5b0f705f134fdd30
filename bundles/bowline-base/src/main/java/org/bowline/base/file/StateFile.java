package org.bowline.base.file;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A small state file that only its owner can read. It is replaced atomically, so a power cut leaves either the old or
 * the new content. If the file is nevertheless damaged, the backup copy in {@code <name>.copy} is used. If the file is
 * deleted, the copy is discarded too.
 *
 * <p>Calls block on disk I/O. Only one thread may write at a time.
 */
public final class StateFile {
    /** The suffix of a file that was moved aside because it is unreadable. */
    public static final String DAMAGED = ".damaged";

    private static final Logger LOG = LoggerFactory.getLogger(StateFile.class);
    private static final Set<PosixFilePermission> FILE_PERMISSIONS = PosixFilePermissions.fromString("rw-------");
    private static final Set<PosixFilePermission> DIRECTORY_PERMISSIONS = PosixFilePermissions.fromString("rwx------");

    private final Path path;
    private final Path copy;

    /** @param path the path of the file; its directory is created on the first write */
    public StateFile(Path path) {
        this.path = path.toAbsolutePath();
        this.copy = withSuffix(".copy");
    }

    /** Parses the content of a file. */
    @FunctionalInterface
    public interface Parser<T> {
        /** Parses the bytes. Any exception means that the file is damaged. */
        T parse(byte[] bytes) throws Exception;
    }

    /** Returns the suggested fix for files in the given directory that belong to another user. */
    public static String ownerFix(Path directory) {
        return "run as root: chown -R %s %s".formatted(System.getProperty("user.name"), directory);
    }

    /** Returns the absolute path of the file. */
    public Path path() {
        return path;
    }

    /**
     * Returns the parsed content, or empty if the file does not exist.
     *
     * @throws DamagedException if both the file and its copy are damaged
     * @throws IOException if the file cannot be read; the message names the file
     */
    public <T> Optional<T> read(Parser<T> parser) throws IOException {
        try {
            if (!Files.exists(path, LinkOption.NOFOLLOW_LINKS)) { // also true if the directory is not accessible
                Files.deleteIfExists(copy);
                return Optional.empty();
            }
            restrictToOwner(path);
            restrictToOwner(copy);
            return Optional.of(parse(path, parser));
        } catch (AccessDeniedException e) {
            throw new DeniedException(path, e);
        } catch (DamagedException e) {
            return Optional.of(readCopy(parser, e));
        }
    }

    /**
     * Returns the parsed content, or empty if the file is missing or damaged. A damaged file is renamed with the suffix
     * {@link #DAMAGED}, and an error is logged.
     *
     * @throws IOException on a disk error, or if the agent's user is not allowed to read the file
     */
    public <T> Optional<T> readOrSetAside(Parser<T> parser) throws IOException {
        try {
            return read(parser);
        } catch (DamagedException e) {
            Path aside = setAside();
            LOG.error("{}. Starting with an empty state; the damaged file was moved to {}", e.toString(), aside);
            return Optional.empty();
        }
    }

    /**
     * Returns the parsed content, or empty if the file is missing, damaged or not accessible. An unusable file is
     * deleted, so use this only for state that can be recreated or fetched again.
     *
     * @throws IOException on a disk error, or if the agent's user is not allowed to delete the file
     */
    public <T> Optional<T> readOrDelete(Parser<T> parser) throws IOException {
        try {
            return read(parser);
        } catch (DamagedException | DeniedException e) {
            try {
                delete();
            } catch (AccessDeniedException denied) {
                e.addSuppressed(denied);
                throw e; // its message includes the fix
            }
            LOG.warn("{}. The file was deleted and will be recreated", e.toString());
            return Optional.empty();
        }
    }

    /** Thrown when neither the file nor its copy can be parsed. */
    @SuppressWarnings("OverrideThrowableToString") // users see this text, so it omits the class name
    public static final class DamagedException extends IOException {
        private static final long serialVersionUID = 1L;

        private DamagedException(Path path, Exception cause) {
            super(path + " is damaged, possibly by a power cut or a failing disk", cause);
        }

        @Override
        public String toString() {
            return String.valueOf(getMessage());
        }
    }

    /** Thrown when the agent's user cannot read the file, for example because the agent was once run as root. */
    @SuppressWarnings("OverrideThrowableToString") // users see this text, so it omits the class name
    private static final class DeniedException extends IOException {
        private static final long serialVersionUID = 1L;

        private DeniedException(Path path, Exception cause) {
            super(
                    path + " cannot be read by the agent's user; "
                            + ownerFix(Objects.requireNonNullElse(path.getParent(), path)),
                    cause);
        }

        @Override
        public String toString() {
            return String.valueOf(getMessage());
        }
    }

    private static <T> T parse(Path file, Parser<T> parser) throws IOException {
        try {
            T parsed = parser.parse(Files.readAllBytes(file));
            if (parsed == null) { // a JSON parser returns null for the literal "null"
                throw new IOException("the file contains no value");
            }
            return parsed;
        } catch (AccessDeniedException e) {
            throw e;
        } catch (Exception e) { // a parser may throw any exception on corrupt input
            throw new DamagedException(file, e);
        }
    }

    private <T> T readCopy(Parser<T> parser, DamagedException damage) throws IOException {
        T found;
        try {
            found = parse(copy, parser);
        } catch (IOException e) {
            damage.addSuppressed(e);
            throw damage;
        }
        LOG.warn("{}. Using its backup copy", damage.toString());
        try {
            write(Files.readAllBytes(copy));
        } catch (IOException e) {
            LOG.warn("Cannot repair {}; it remains damaged until the next start: {}", path, e.toString());
        }
        return found;
    }

    /**
     * Repairs the file's permissions. A careless chmod or directory copy may have exposed the file to other users or
     * locked out its owner.
     */
    private static void restrictToOwner(Path file) {
        try {
            if (!Files.exists(file)) {
                return;
            }
            Set<PosixFilePermission> mode = Files.getPosixFilePermissions(file);
            if (!FILE_PERMISSIONS.containsAll(mode) || !mode.contains(PosixFilePermission.OWNER_READ)) {
                Files.setPosixFilePermissions(file, FILE_PERMISSIONS);
                LOG.warn(
                        "{} had permissions {}; it is now readable only by its owner",
                        file,
                        PosixFilePermissions.toString(mode));
            }
        } catch (IOException e) {
            LOG.warn("Cannot correct the permissions of {}. As its owner, run: chmod 600 {}", file, file, e);
        }
    }

    private Path setAside() throws IOException {
        Path aside = withSuffix(DAMAGED);
        for (int i = 2; Files.exists(aside); i++) {
            aside = withSuffix("-" + i + DAMAGED);
        }
        Files.move(path, aside, StandardCopyOption.ATOMIC_MOVE);
        Files.deleteIfExists(copy);
        return aside;
    }

    /** Atomically replaces the file, and syncs it to disk before returning. */
    public void write(byte[] bytes) throws IOException {
        Files.createDirectories(directory(), PosixFilePermissions.asFileAttribute(DIRECTORY_PERMISSIONS));
        FileAttribute<?> mode = PosixFilePermissions.asFileAttribute(FILE_PERMISSIONS);
        AtomicFiles.replace(path, out -> out.write(bytes), mode);
        try {
            AtomicFiles.write(copy, out -> out.write(bytes), false, mode); // not synced; it is not needed soon
        } catch (IOException e) {
            LOG.debug("Cannot write the backup copy of {}", path, e);
            Files.deleteIfExists(copy); // an outdated copy must never be restored
        }
    }

    /** Deletes the file and its copy. Has no effect if they do not exist. */
    public void delete() throws IOException {
        Files.deleteIfExists(copy);
        if (Files.deleteIfExists(path)) {
            AtomicFiles.force(directory());
        }
    }

    private Path directory() {
        return path.resolveSibling("");
    }

    private Path withSuffix(String suffix) {
        return path.resolveSibling(path.getFileName() + suffix);
    }
}
