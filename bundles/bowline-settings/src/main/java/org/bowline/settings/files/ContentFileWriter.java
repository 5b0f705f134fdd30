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
import org.bowline.base.file.DiskReserve;
import org.bowline.base.hash.Sha256;
import org.bowline.base.process.HostManagement;

/** Atomically copies content from the store to a file. Calls block on disk I/O. */
final class ContentFileWriter {
    private static final int BUFFER = 64 << 10; // bytes

    private final ContentStore store;
    private final Path root;
    private volatile boolean stopped;

    /** @param root the directory that represents {@code /} */
    ContentFileWriter(ContentStore store, Path root) {
        this.store = store;
        this.root = root;
    }

    /** Makes current and future writes fail with an {@link InterruptedIOException}. May be called from any thread. */
    void stop() {
        stopped = true;
    }

    /**
     * Creates the parent directories of a file, and checks that its path is not taken by an unmanaged file.
     *
     * @param before the version to replace
     * @param created receives the paths of the directories that were created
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

    /** Writes a file after {@link #prepare} has been called for it. */
    void write(WrittenFile file, Optional<WrittenFile> before) throws IOException {
        requireSpace(file);
        try (SecureFolder folder = SecureFolder.open(root, file.folder())) {
            Path temporary = file.temporaryName();
            FileChannel channel = folder.create(temporary);
            try (channel) {
                PosixFileAttributeView attributes = folder.attributes(temporary);
                setOwner(attributes, file.owner()); // fail before the copy if the owner is invalid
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
        long reserve = DiskReserve.of(disk.getTotalSpace());
        if (disk.getUsableSpace() - reserve < file.size()) {
            throw new IOException(
                    "writing %d MiB would leave less than %d MiB of the disk available. Free up some space"
                            .formatted((file.size() + (1 << 20) - 1) >> 20, reserve >> 20));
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
                    "this host has no user or group " + owner + ". Create it, or choose another owner", e);
        } catch (FileSystemException e) {
            throw new IOException(
                    "the agent needs root to change the owner to " + owner + ". " + HostManagement.FIX, e);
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
            throw new InterruptedIOException("the settings module is stopping");
        }
        if (!Sha256.hex(hash).equals(file.digest().hex())) {
            throw new IOException("the stored content does not match the digest " + file.digest());
        }
    }

    /**
     * Converts an octal mode. The {@link PosixFilePermission} constants are declared in bit order, starting at 0400.
     */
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
