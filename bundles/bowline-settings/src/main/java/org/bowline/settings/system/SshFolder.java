package org.bowline.settings.system;

import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermissions;
import java.nio.file.attribute.UserPrincipalLookupService;
import java.util.Optional;
import org.bowline.settings.files.SecureFolder;

/**
 * A user's {@code .ssh} directory. The user can modify it while root is writing to it, so all operations are relative
 * to one open handle and never follow links. This stops the user from redirecting a write to another user's files.
 */
final class SshFolder implements Closeable {
    static final String NAME = ".ssh";

    private static final Path FILE = Path.of("authorized_keys");
    private static final Path TEMPORARY = Path.of(".authorized_keys.bowline");
    private static final int MAX_SIZE = 1 << 20; // bytes

    /** Preserves the bytes of existing lines, whatever their encoding. */
    private static final Charset BYTES = StandardCharsets.ISO_8859_1;

    private final SecureFolder folder;
    private final Account account;

    private SshFolder(SecureFolder folder, Account account) {
        this.folder = folder;
        this.account = account;
    }

    /** Returns whether the directory and its {@code authorized_keys} exist and are not symbolic links. */
    static boolean isPlain(Path home) {
        Path folder = home.resolve(NAME);
        return Files.isDirectory(folder, LinkOption.NOFOLLOW_LINKS)
                && Files.isRegularFile(folder.resolve(FILE), LinkOption.NOFOLLOW_LINKS);
    }

    /** Opens the directory, creating it if necessary. */
    static SshFolder open(Path home, Account account) throws IOException {
        boolean fresh = !Files.exists(home.resolve(NAME), LinkOption.NOFOLLOW_LINKS);
        if (fresh) {
            Files.createDirectory(home.resolve(NAME));
        }
        try {
            SshFolder opened = new SshFolder(SecureFolder.open(home, Path.of("/", NAME)), account);
            if (fresh) {
                opened.assignToUser(opened.folder.attributes(Path.of(".")), "rwx------");
            }
            return opened;
        } catch (FileSystemException e) {
            throw new IOException("Cannot open the directory " + home.resolve(NAME), e);
        }
    }

    /** Returns the contents of {@code authorized_keys}, or an empty string if it does not exist. */
    String read() throws IOException {
        Optional<BasicFileAttributes> found = folder.stat(FILE);
        if (found.isEmpty()) {
            return "";
        }
        if (!found.get().isRegularFile()) { // opening a named pipe could block forever
            throw new IOException("The authorized_keys file of " + account.name() + " is not a regular file");
        }
        try (InputStream in = folder.read(FILE)) {
            byte[] bytes = in.readNBytes(MAX_SIZE + 1);
            if (bytes.length > MAX_SIZE) {
                throw new IOException("The authorized_keys file of " + account.name() + " is too large");
            }
            return new String(bytes, BYTES);
        }
    }

    /** Replaces {@code authorized_keys} atomically, or deletes it if the text is empty. */
    void write(String text) throws IOException {
        if (text.isEmpty()) {
            folder.deleteFile(FILE);
            return;
        }
        folder.deleteFile(TEMPORARY); // left behind if the agent was killed
        try (FileChannel file = folder.create(TEMPORARY)) {
            Channels.newOutputStream(file).write(text.getBytes(BYTES));
            file.force(true); // otherwise a power failure could leave an empty file
        }
        copyOwnership(folder.attributes(TEMPORARY));
        folder.rename(TEMPORARY, FILE);
    }

    /**
     * Preserves the owner and mode, because an operator may have made root the owner to stop the user from adding keys.
     */
    private void copyOwnership(PosixFileAttributeView next) throws IOException {
        try {
            PosixFileAttributes before = folder.attributes(FILE).readAttributes();
            next.setGroup(before.group());
            next.setPermissions(before.permissions());
            next.setOwner(before.owner()); // set last, because the agent may lose access to the file
        } catch (NoSuchFileException e) {
            assignToUser(next, "rw-------");
        }
    }

    private void assignToUser(PosixFileAttributeView file, String mode) throws IOException {
        UserPrincipalLookupService users = FileSystems.getDefault().getUserPrincipalLookupService();
        if (!file.getOwner().equals(users.lookupPrincipalByName(account.owner()))) {
            file.setOwner(users.lookupPrincipalByName(account.owner()));
            file.setGroup(users.lookupPrincipalByGroupName(account.group()));
        }
        file.setPermissions(PosixFilePermissions.fromString(mode));
    }

    @Override
    public void close() throws IOException {
        folder.close();
    }
}
