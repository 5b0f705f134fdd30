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
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A small file of state that its owner alone may read. It is replaced as a whole: after a power cut the old or the new
 * content is there. A copy in {@code <name>.copy} is read when the file itself was damaged all the same. If somebody
 * deletes the file, the copy does not count any more.
 *
 * <p>Calls wait for the disk. One thread at a time may write.
 */
public final class StateFile {
    /** How the name of a file ends that was set aside because nobody can read it. */
    public static final String DAMAGED = ".damaged";

    private static final Logger LOG = LoggerFactory.getLogger(StateFile.class);
    private static final Set<PosixFilePermission> FILE = PosixFilePermissions.fromString("rw-------");
    private static final Set<PosixFilePermission> FOLDER = PosixFilePermissions.fromString("rwx------");

    private final Path path;
    private final Path copy;

    /** @param path of the file; its folder is made when it is first written */
    public StateFile(Path path) {
        this.path = path.toAbsolutePath();
        this.copy = beside(".copy");
    }

    /** Makes sense of the bytes of a file. */
    @FunctionalInterface
    public interface Parser<T> {
        /** Throws any exception if the bytes are not those of a whole file. */
        T parse(byte[] bytes) throws Exception;
    }

    /** What to do if files in that folder belong to another user, for people. */
    public static String ownerFix(Path folder) {
        return "run as root: chown -R %s %s".formatted(System.getProperty("user.name"), folder);
    }

    /** Where it is. */
    public Path path() {
        return path;
    }

    /**
     * What it holds; empty if there is no such file.
     *
     * @throws DamagedException if it is damaged, and so is its copy
     * @throws IOException if it cannot be read; the message names the file
     */
    public <T> Optional<T> read(Parser<T> parser) throws IOException {
        try {
            if (!Files.exists(path, LinkOption.NOFOLLOW_LINKS)) { // or this user may not enter its folder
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
     * What it holds; empty if there is no such file, and if nobody can read it any more: then what is left of it is set
     * aside under a name that ends with {@link #DAMAGED}, and the log says so.
     *
     * @throws IOException if the disk fails, or the agent's user may not read the file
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
     * What it holds; empty if there is no such file, and if nobody can read it any more, or the agent's user may not:
     * then it is deleted. For state that can be made or fetched again.
     *
     * @throws IOException if the disk fails, or the agent's user may not delete the file either
     */
    public <T> Optional<T> readOrDrop(Parser<T> parser) throws IOException {
        try {
            return read(parser);
        } catch (DamagedException | DeniedException e) {
            try {
                delete();
            } catch (AccessDeniedException denied) {
                e.addSuppressed(denied);
                throw e; // it names the fix
            }
            LOG.warn("{}. The file was deleted and will be recreated", e.toString());
            return Optional.empty();
        }
    }

    /** Neither the file nor its copy can be understood. */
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

    /** The agent's user may not read it, as after an agent that was run as root once. */
    private static final class DeniedException extends IOException {
        private static final long serialVersionUID = 1L;

        private DeniedException(Path path, Exception cause) {
            super(path + " cannot be read by the agent's user; " + ownerFix(path.getParent()), cause);
        }

        @Override
        public String toString() {
            return String.valueOf(getMessage());
        }
    }

    private static <T> T parse(Path file, Parser<T> parser) throws IOException {
        try {
            T parsed = parser.parse(Files.readAllBytes(file));
            if (parsed == null) { // what a parser of JSON makes of the word null
                throw new IOException("the file contains no value");
            }
            return parsed;
        } catch (AccessDeniedException e) {
            throw e;
        } catch (Exception e) { // whatever a parser makes of bytes that are not its own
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

    /** A copy of the folder or a careless chmod may have let others read it, or kept the owner from it. */
    private static void restrictToOwner(Path file) {
        try {
            if (!Files.exists(file)) {
                return;
            }
            Set<PosixFilePermission> mode = Files.getPosixFilePermissions(file);
            if (!FILE.containsAll(mode) || !mode.contains(PosixFilePermission.OWNER_READ)) {
                Files.setPosixFilePermissions(file, FILE);
                LOG.warn(
                        "{} had the permissions {}; it is now readable only by its owner",
                        file,
                        PosixFilePermissions.toString(mode));
            }
        } catch (IOException e) {
            LOG.warn("Cannot correct the permissions of {}. As its owner, run: chmod 600 {}", file, file, e);
        }
    }

    private Path setAside() throws IOException {
        Path aside = beside(DAMAGED);
        for (int i = 2; Files.exists(aside); i++) {
            aside = beside("-" + i + DAMAGED);
        }
        Files.move(path, aside, StandardCopyOption.ATOMIC_MOVE);
        Files.deleteIfExists(copy);
        return aside;
    }

    /** Replaces it; it is on the disk when this returns. */
    public void write(byte[] bytes) throws IOException {
        Files.createDirectories(folder(), PosixFilePermissions.asFileAttribute(FOLDER));
        FileAttribute<?> mode = PosixFilePermissions.asFileAttribute(FILE);
        AtomicFiles.replace(path, out -> out.write(bytes), mode);
        try {
            AtomicFiles.write(copy, out -> out.write(bytes), false, mode); // on the disk long before it is needed
        } catch (IOException e) {
            LOG.debug("Cannot write the backup copy of {}", path, e);
            Files.deleteIfExists(copy); // an old one must not come back
        }
    }

    /** Deletes it; no effect if it is not there. */
    public void delete() throws IOException {
        Files.deleteIfExists(copy);
        if (Files.deleteIfExists(path)) {
            AtomicFiles.force(folder());
        }
    }

    private Path folder() {
        return path.resolveSibling("");
    }

    private Path beside(String end) {
        return path.resolveSibling(path.getFileName() + end);
    }
}
