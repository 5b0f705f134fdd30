package org.bowline.settings.files;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.nio.file.SecureDirectoryStream;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A directory that was opened without following symbolic links. All operations are relative to the open handle, so a
 * user cannot replace a directory with a link to trick root into accessing other files. The caller must close the
 * handle.
 */
public final class SecureFolder implements Closeable {
    private final SecureDirectoryStream<Path> stream;

    private SecureFolder(SecureDirectoryStream<Path> stream) {
        this.stream = stream;
    }

    /**
     * Opens a directory.
     *
     * @param root the directory that represents {@code /}
     * @param path an absolute path
     * @throws NotDirectoryException if a path component is missing, or is a link or a file
     */
    public static SecureFolder open(Path root, Path path) throws IOException {
        return open(root, path, null);
    }

    /** @param created receives the paths of the directories that were created; if null, no directories are created */
    static SecureFolder open(Path root, Path path, @Nullable Set<String> created) throws IOException {
        Path parent = path.getParent();
        Path name = path.getFileName();
        if (parent == null || name == null) {
            return openRoot(root);
        }
        try (SecureFolder above = open(root, parent, created)) {
            if (created != null && above.stat(name).isEmpty()) {
                Files.createDirectory(root.resolve(path.subpath(0, path.getNameCount()))); // Java has no mkdirat
                created.add(path.toString());
                above.attributes(name).setPermissions(PosixFilePermissions.fromString("rwxr-xr-x"));
            }
            if (above.stat(name).filter(BasicFileAttributes::isDirectory).isEmpty()) {
                throw new NotDirectoryException(path.toString());
            }
            return new SecureFolder(above.stream.newDirectoryStream(name, NOFOLLOW_LINKS));
        }
    }

    @SuppressWarnings("StreamResourceLeak") // the returned folder owns the stream
    private static SecureFolder openRoot(Path root) throws IOException {
        DirectoryStream<Path> opened = Files.newDirectoryStream(root);
        if (opened instanceof SecureDirectoryStream<Path> secure) {
            return new SecureFolder(secure);
        }
        opened.close();
        throw new IOException("this system cannot open directories without following links");
    }

    /** Returns the attributes of an entry without following links, or empty if it does not exist. */
    public Optional<BasicFileAttributes> stat(Path name) throws IOException {
        try {
            return Optional.of(attributes(name).readAttributes());
        } catch (NoSuchFileException e) {
            return Optional.empty();
        }
    }

    public PosixFileAttributeView attributes(Path name) {
        return stream.getFileAttributeView(name, PosixFileAttributeView.class, NOFOLLOW_LINKS);
    }

    /** Creates a new file that only the agent can read. The caller must close it. */
    public FileChannel create(Path name) throws IOException {
        return (FileChannel) stream.newByteChannel(
                name,
                Set.of(StandardOpenOption.WRITE, StandardOpenOption.CREATE_NEW),
                PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
    }

    /** Opens a file without following links. The caller must close it. */
    public InputStream read(Path name) throws IOException {
        return Channels.newInputStream(stream.newByteChannel(name, Set.of(StandardOpenOption.READ, NOFOLLOW_LINKS)));
    }

    /** Renames a file atomically, and flushes the directory to disk. */
    public void rename(Path from, Path to) throws IOException {
        stream.move(from, stream, to);
        try (FileChannel self = (FileChannel) stream.newByteChannel(Path.of("."), Set.of(StandardOpenOption.READ))) {
            self.force(true);
        }
    }

    /** Deletes a file if it exists. */
    public void deleteFile(Path name) throws IOException {
        if (stat(name).isPresent()) {
            stream.deleteFile(name);
        }
    }

    /** Deletes an empty directory. Has no effect if the entry is not a directory. */
    void deleteFolder(Path name) throws IOException {
        if (stat(name).filter(BasicFileAttributes::isDirectory).isPresent()) {
            stream.deleteDirectory(name);
        }
    }

    @Override
    public void close() throws IOException {
        stream.close();
    }
}
