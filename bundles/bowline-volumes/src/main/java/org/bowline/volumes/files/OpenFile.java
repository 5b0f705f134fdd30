package org.bowline.volumes.files;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.bowline.base.libc.CLibrary;
import org.bowline.volumes.tree.FileEntry;
import org.bowline.volumes.tree.FileStatus;
import org.jspecify.annotations.Nullable;

/** A file descriptor. It keeps referring to the same inode, whatever a workload renames. The owner closes it once. */
record OpenFile(int descriptor) implements Closeable {
    private static final int MAX_ATTRIBUTE = 64 << 10; // bytes; Linux's limit for a value, and for the list of names

    /** Receives the names in a directory. */
    interface NameConsumer {
        void accept(String name) throws IOException;
    }

    /** @param links the number of names that share the bytes, at least 1 */
    record Allocation(int type, long bytes, int links) {}

    static OpenFile open(String path, int flags) throws IOException {
        return new OpenFile((int) CLibrary.check(
                Libc.openat(Libc.AT_FDCWD, Libc.cString(path), flags | Libc.O_CLOEXEC, 0600), "open a file"));
    }

    /** Returns a reference to a directory entry, without following a link or opening a device; null if it is gone. */
    @Nullable
    OpenFile child(String name) throws IOException {
        int child = Libc.openat(descriptor, Libc.cString(name), Libc.O_PATH | Libc.O_NOFOLLOW | Libc.O_CLOEXEC, 0);
        return Libc.failedWith(child, Libc.ENOENT) ? null : new OpenFile((int) CLibrary.check(child, "open a file"));
    }

    /** Returns a path that resolves to exactly this inode. */
    String path() {
        return "/proc/self/fd/" + descriptor;
    }

    /** Returns zeros if the file is gone. */
    private ByteBuffer statx(String name) throws IOException {
        ByteBuffer out = ByteBuffer.allocate(256).order(ByteOrder.nativeOrder()); // struct statx
        int result = Libc.statx(
                descriptor,
                Libc.cString(name),
                Libc.AT_SYMLINK_NOFOLLOW | Libc.AT_EMPTY_PATH,
                Libc.STATX_BASIC_STATS,
                out.array());
        if (!Libc.failedWith(result, Libc.ENOENT)) {
            CLibrary.check(result, "read the status of a file");
        }
        return out;
    }

    /** Like {@link #status}, but returns the space on the disk. */
    Allocation allocation(String name) throws IOException {
        ByteBuffer out = statx(name);
        int type = out.getChar(28) & 0170000;
        return new Allocation(
                type, out.getLong(48) * 512, type == FileStatus.DIRECTORY ? 1 : Math.max(1, out.getInt(16)));
    }

    /**
     * Returns the status of a directory entry, or of this file if the name is empty; {@link FileStatus#DELETED} if it
     * is gone.
     */
    FileStatus status(String name) throws IOException {
        ByteBuffer out = statx(name);
        long size = out.getLong(40);
        return new FileStatus(
                out.getChar(28),
                out.getInt(20),
                out.getInt(24),
                size,
                time(out, 112),
                time(out, 96),
                out.getLong(32),
                out.getInt(16) > 1,
                out.getLong(48) * 512 < size);
    }

    private static long time(ByteBuffer status, int offset) {
        return TimeUnit.SECONDS.toNanos(status.getLong(offset)) + status.getInt(offset + Long.BYTES);
    }

    /** Lists this directory, except for {@code .} and {@code ..}. */
    void list(NameConsumer names) throws IOException {
        byte[] entries = new byte[16 << 10]; // struct linux_dirent64: the length is at byte 16, and the name at 19
        ByteBuffer fields = ByteBuffer.wrap(entries).order(ByteOrder.nativeOrder());
        try (OpenFile directory = open(path(), 0)) {
            while (true) {
                long size = Libc.getdents64(directory.descriptor, entries, entries.length);
                if (Libc.failedWith(size, Libc.ENOENT) || CLibrary.check(size, "list a directory") == 0) {
                    return;
                }
                for (int at = 0; at < size; at += fields.getChar(at + 16)) {
                    String padded =
                            new String(entries, at + 19, fields.getChar(at + 16) - 19, StandardCharsets.ISO_8859_1);
                    String name = padded.substring(0, padded.indexOf(0));
                    if (!name.equals(".") && !name.equals("..")) {
                        names.accept(name);
                    }
                }
            }
        }
    }

    String linkTarget() throws IOException {
        byte[] target = new byte[4096];
        return text(target, Libc.readlinkat(descriptor, Libc.cString(""), target, target.length));
    }

    /** Returns the extended attributes, except for the SELinux label, which belongs to the host. */
    Map<String, String> attributes() throws IOException {
        byte[] path = Libc.cString(path());
        long length = Libc.listxattr(path, path, 0);
        if (length == 0 || Libc.failedWith(length, Libc.EOPNOTSUPP)) {
            return Map.of();
        }
        Map<String, String> attributes = new TreeMap<>();
        byte[] buffer = new byte[MAX_ATTRIBUTE];
        int total = 0;
        for (String name :
                text(buffer, Libc.listxattr(path, buffer, buffer.length)).split("\0")) {
            if (!name.isEmpty() && !name.equals("security.selinux")) {
                long size = Libc.getxattr(path, Libc.cString(name), buffer, buffer.length);
                if (!Libc.failedWith(size, Libc.ENODATA)) {
                    attributes.put(name, text(buffer, size));
                    total += FileEntry.attributeSize(name, attributes.get(name));
                }
            }
            if (total > FileEntry.MAX_ATTRIBUTES) {
                throw new IOException(
                        "the extended attributes of a file exceed " + FileEntry.MAX_ATTRIBUTES + " bytes");
            }
        }
        return attributes;
    }

    private static String text(byte[] buffer, long result) throws IOException {
        return new String(
                buffer, 0, (int) CLibrary.check(result, "read a link or an attribute"), StandardCharsets.ISO_8859_1);
    }

    /** Returns the first offset from the given one that is not in a hole, or {@code Long.MAX_VALUE}. */
    long nextData(long offset) throws IOException {
        return seek(offset, Libc.SEEK_DATA);
    }

    /**
     * The opposite of {@link #nextData}. Blocks that have never been written count as holes, and so does the end of the
     * file.
     */
    long nextHole(long offset) throws IOException {
        return seek(offset, Libc.SEEK_HOLE);
    }

    private long seek(long offset, int whence) throws IOException {
        long next = Libc.lseek(descriptor, offset, whence);
        return Libc.failedWith(next, Libc.ENXIO) ? Long.MAX_VALUE : CLibrary.check(next, "seek in a file");
    }

    /** Reads into the start of a direct buffer, and returns the count, which is short only at the end of the file. */
    int read(ByteBuffer buffer, int length, long offset) throws IOException {
        int done = 0;
        for (long count = 1; count > 0 && done < length; done += (int) count) {
            count = CLibrary.check(
                    Libc.pread(descriptor, buffer.slice(done, length - done), length - done, offset + done),
                    "read a file");
        }
        return done;
    }

    /**
     * Creates a file without a name in this directory, which disappears even if the agent is killed; null on failure.
     */
    @Nullable
    OpenFile temporaryFile() {
        int file = Libc.openat(descriptor, Libc.cString("."), Libc.O_TMPFILE | Libc.O_RDWR | Libc.O_CLOEXEC, 0600);
        return file < 0 ? null : new OpenFile(file);
    }

    /** Returns a temporary reflink of this file; null if that is not possible. */
    @Nullable
    OpenFile reflink(OpenFile directory) {
        OpenFile copy = directory.temporaryFile();
        if (copy != null && Libc.ioctl(copy.descriptor, Libc.FICLONE, descriptor) < 0) {
            copy.close();
            return null;
        }
        return copy;
    }

    /** Flushes the whole file system that contains this file. */
    void syncFileSystem() throws IOException {
        CLibrary.check(Libc.syncfs(descriptor), "flush the file system");
    }

    @Override
    public void close() {
        Libc.close(descriptor);
    }
}
