package org.bowline.settings.files;

import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileStore;
import java.nio.file.FileSystemException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.UserPrincipalLookupService;
import java.nio.file.attribute.UserPrincipalNotFoundException;
import java.security.MessageDigest;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;
import org.bowline.api.content.ContentStore;
import org.bowline.base.hash.Sha256;

/** Copies content from the store into one file, as a whole or not at all. Calls wait for the disk. */
final class ContentFileWriter {
    private static final int BUFFER = 64 << 10; // bytes
    private static final int RESERVE = 5; // percent of a disk that stay free, as beside the store

    private final ContentStore store;
    private final Path root;
    private volatile boolean stopped;

    /** @param root the folder that stands for {@code /} */
    ContentFileWriter(ContentStore store, Path root) {
        this.store = store;
        this.root = root;
    }

    /** From now on each write ends with an {@link InterruptedIOException}. For any thread. */
    void stop() {
        stopped = true;
    }

    /**
     * Makes the folders of a file, and checks that its place is free.
     *
     * @param before the version that it replaces
     * @param created gets the paths of the folders that were missing
     */
    void prepare(WrittenFile file, Optional<WrittenFile> before, Set<String> created) throws IOException {
        try (SecureFolder folder = SecureFolder.open(root, file.folder(), created)) {
            requireFree(folder, file, before);
        }
    }

    private static void requireFree(SecureFolder folder, WrittenFile file, Optional<WrittenFile> before)
            throws IOException {
        Optional<BasicFileAttributes> found = folder.stat(file.name());
        if (found.isPresent() && before.filter(own -> own.matches(found.get())).isEmpty()) {
            throw new FileAlreadyExistsException(file.path());
        }
    }

    /** Writes a file that was prepared. */
    void write(WrittenFile file, Optional<WrittenFile> before) throws IOException {
        requireSpace(file);
        try (SecureFolder folder = SecureFolder.open(root, file.folder())) {
            Path temporary = file.temporaryName();
            FileChannel channel = folder.create(temporary);
            try (channel) {
                PosixFileAttributeView attributes = folder.attributes(temporary);
                setOwner(attributes, file.owner()); // first, so that a wrong one costs no copy
                copy(file, Channels.newOutputStream(channel));
                attributes.setTimes(file.time(), null, null);
                attributes.setPermissions(permissions(file.mode()));
                channel.force(true);
                requireFree(folder, file, before); // the copy may have taken minutes
                folder.rename(temporary, file.name());
            } finally {
                folder.deleteFile(temporary);
            }
        }
    }

    private void requireSpace(WrittenFile file) throws IOException {
        FileStore disk =
                Files.getFileStore(root.resolve(file.folder().toString().substring(1)));
        if (disk.getUsableSpace() - disk.getTotalSpace() / 100 * RESERVE < file.size()) {
            throw new IOException("its %d MiB would leave less than %d %% of the disk free. Free some space"
                    .formatted((file.size() + (1 << 20) - 1) >> 20, RESERVE));
        }
    }

    private static void setOwner(PosixFileAttributeView file, String owner) throws IOException {
        UserPrincipalLookupService users = FileSystems.getDefault().getUserPrincipalLookupService();
        String[] names = owner.split(":", 2);
        try {
            if (names.length > 1) {
                file.setGroup(users.lookupPrincipalByGroupName(names[1]));
            }
            if (!owner.isEmpty()) {
                file.setOwner(users.lookupPrincipalByName(names[0]));
            }
        } catch (UserPrincipalNotFoundException e) {
            throw new IOException(
                    "this host has no user or group " + e.getName() + ". Add it, or choose another owner", e);
        } catch (FileSystemException e) {
            throw new IOException("the agent may not give it to " + owner + ". Run it as root", e);
        }
    }

    private void copy(WrittenFile file, OutputStream to) throws IOException {
        MessageDigest hash = Sha256.digest();
        byte[] buffer = new byte[BUFFER];
        try (InputStream in = store.open(file.digest(), 0)) {
            for (int count = in.read(buffer); count >= 0 && !stopped; count = in.read(buffer)) {
                hash.update(buffer, 0, count);
                to.write(buffer, 0, count);
            }
        }
        if (stopped) {
            throw new InterruptedIOException("the module stops");
        }
        if (!Sha256.hex(hash).equals(file.digest().hex())) {
            throw new IOException("the bytes on this host are not those of " + file.digest());
        }
    }

    /** The constants of {@link PosixFilePermission} are in the order of the bits, from 0400 down. */
    private static Set<PosixFilePermission> permissions(String mode) {
        int bits = Integer.parseInt(mode, 8);
        Set<PosixFilePermission> permissions = EnumSet.noneOf(PosixFilePermission.class);
        int bit = 0400;
        for (PosixFilePermission permission : PosixFilePermission.values()) {
            if ((bits & bit) != 0) {
                permissions.add(permission);
            }
            bit >>= 1;
        }
        return permissions;
    }
}
