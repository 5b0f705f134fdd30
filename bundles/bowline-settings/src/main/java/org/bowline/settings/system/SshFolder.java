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
 * The folder {@code .ssh} of a user, who may change it at any moment while root writes here. So it is opened once,
 * everything is done within what was opened, and no link is followed: nobody is led to files of others.
 */
final class SshFolder implements Closeable {
    static final String NAME = ".ssh";

    private static final Path FILE = Path.of("authorized_keys");
    private static final Path NEXT = Path.of(".authorized_keys.bowline");
    private static final int LONGEST = 1 << 20; // bytes

    /** Of others' lines no byte changes, whatever they are written in. */
    private static final Charset BYTES = StandardCharsets.ISO_8859_1;

    private final SecureFolder folder;
    private final Account account;

    private SshFolder(SecureFolder folder, Account account) {
        this.folder = folder;
        this.account = account;
    }

    /**
     * Whether the folder and its {@code authorized_keys} are there, and no links: nothing is ever written where one
     * leads.
     */
    static boolean isPlain(Path home) {
        Path folder = home.resolve(NAME);
        return Files.isDirectory(folder, LinkOption.NOFOLLOW_LINKS)
                && Files.isRegularFile(folder.resolve(FILE), LinkOption.NOFOLLOW_LINKS);
    }

    /** Opens it, made if need be. */
    static SshFolder open(Path home, Account account) throws IOException {
        boolean fresh = !Files.exists(home.resolve(NAME), LinkOption.NOFOLLOW_LINKS);
        if (fresh) {
            Files.createDirectory(home.resolve(NAME));
        }
        try {
            SshFolder opened = new SshFolder(SecureFolder.open(home, Path.of("/", NAME)), account);
            if (fresh) {
                opened.give(opened.folder.attributes(Path.of(".")), "rwx------");
            }
            return opened;
        } catch (FileSystemException e) {
            throw new IOException("The folder " + home.resolve(NAME) + " cannot be opened", e);
        }
    }

    /** The text of {@code authorized_keys}; empty if there is none. */
    String read() throws IOException {
        Optional<BasicFileAttributes> found = folder.stat(FILE);
        if (found.isEmpty()) {
            return "";
        }
        if (!found.get().isRegularFile()) { // a pipe may never open
            throw new IOException("The authorized_keys of " + account.name() + " are no file");
        }
        try (InputStream in = folder.read(FILE)) {
            byte[] bytes = in.readNBytes(LONGEST + 1);
            if (bytes.length > LONGEST) {
                throw new IOException("The authorized_keys of " + account.name() + " are too long");
            }
            return new String(bytes, BYTES);
        }
    }

    /** Replaces it as a whole; takes it away if nothing is left in it. */
    void write(String text) throws IOException {
        if (text.isEmpty()) {
            folder.deleteFile(FILE);
            return;
        }
        folder.deleteFile(NEXT); // left by an agent that was killed
        try (FileChannel file = folder.create(NEXT)) {
            Channels.newOutputStream(file).write(text.getBytes(BYTES));
            file.force(true); // else a power cut may leave an empty file
        }
        giveLikeBefore(folder.attributes(NEXT));
        folder.rename(NEXT, FILE);
    }

    /** An operator may have given the file to root, so that its user adds no keys. */
    private void giveLikeBefore(PosixFileAttributeView next) throws IOException {
        try {
            PosixFileAttributes before = folder.attributes(FILE).readAttributes();
            next.setGroup(before.group());
            next.setPermissions(before.permissions());
            next.setOwner(before.owner()); // last: it may be its owner's business alone then
        } catch (NoSuchFileException e) {
            give(next, "rw-------");
        }
    }

    private void give(PosixFileAttributeView file, String mode) throws IOException {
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
