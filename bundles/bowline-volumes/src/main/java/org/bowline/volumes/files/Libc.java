package org.bowline.volumes.files;

import static org.bowline.base.libc.CLibrary.callInt;
import static org.bowline.base.libc.CLibrary.callLong;

import com.sun.jna.Native;
import com.sun.jna.Platform;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Arrays;

/**
 * The Linux system calls that Java has no API for, for amd64 and arm64 with glibc 2.30 or later. Java cannot open a
 * file without the risk that a workload has just replaced it with a device, and supports neither arbitrary file names,
 * holes, reflinks nor ACLs. The constants are from the kernel's {@code include/uapi} headers.
 */
final class Libc {
    static final int AT_FDCWD = -100;
    static final int AT_SYMLINK_NOFOLLOW = 0x100;
    static final int AT_EMPTY_PATH = 0x1000;
    static final int O_RDWR = 02;
    static final int O_CREAT = 0100;
    static final int O_EXCL = 0200;
    static final int O_NONBLOCK = 04000;
    static final int O_NOFOLLOW = Platform.isARM() ? 0100000 : 0400000;
    static final int O_CLOEXEC = 02000000;
    static final int O_PATH = 010000000;
    static final int O_TMPFILE = 020000000 | (Platform.isARM() ? 040000 : 0200000);
    static final int STATX_BASIC_STATS = 0x7ff;
    static final int SEEK_DATA = 3;
    static final int SEEK_HOLE = 4;
    static final int PUNCH_HOLE = 3; // with FALLOC_FL_KEEP_SIZE
    static final int FADV_DONTNEED = 4;
    static final int SYNC_FILE_RANGE_WRITE = 2;
    static final int F_WRLCK = 1;
    static final int F_SETSIG = 10;
    static final int F_SETLEASE = 1024;
    static final int F_GETLEASE = 1025;
    static final int SIGURG = 23;
    static final long FICLONE = 0x40049409L;
    static final int ENOENT = 2;
    static final int ENXIO = 6;
    static final int ENODATA = 61;
    static final int EOPNOTSUPP = 95;

    private Libc() {}

    /** Converts a string with one byte per character to a C string. */
    static byte[] cString(String text) {
        return Arrays.copyOf(text.getBytes(StandardCharsets.ISO_8859_1), text.length() + 1);
    }

    /** Returns a path with one byte per character. */
    static String raw(Path path) {
        return new String(path.toString().getBytes(StandardCharsets.UTF_8), StandardCharsets.ISO_8859_1);
    }

    /** Returns whether the last call failed with the given error. */
    static boolean failedWith(long result, int error) {
        return result < 0 && Native.getLastError() == error;
    }

    static int openat(int directory, byte[] path, int flags, int mode) {
        return callInt("openat", directory, path, flags, mode);
    }

    static int close(int file) {
        return callInt("close", file);
    }

    static int statx(int directory, byte[] path, int flags, int mask, byte[] status) {
        return callInt("statx", directory, path, flags, mask, status);
    }

    static long getdents64(int directory, byte[] entries, long size) {
        return callLong("getdents64", directory, entries, size);
    }

    static long readlinkat(int directory, byte[] path, byte[] target, long size) {
        return callLong("readlinkat", directory, path, target, size);
    }

    static long listxattr(byte[] path, byte[] names, long size) {
        return callLong("listxattr", path, names, size);
    }

    static long getxattr(byte[] path, byte[] name, byte[] value, long size) {
        return callLong("getxattr", path, name, value, size);
    }

    static long lseek(int file, long offset, int whence) {
        return callLong("lseek", file, offset, whence);
    }

    static long pread(int file, ByteBuffer data, long size, long offset) {
        return callLong("pread", file, data, size, offset);
    }

    static int ioctl(int file, long request, long argument) {
        return callInt("ioctl", file, request, argument);
    }

    static int fcntl(int file, int command, long argument) {
        return callInt("fcntl", file, command, argument);
    }

    static int fallocate(int file, int mode, long offset, long length) {
        return callInt("fallocate", file, mode, offset, length);
    }

    static int ftruncate(int file, long size) {
        return callInt("ftruncate", file, size);
    }

    static int fadvise(int file, int advice) {
        return callInt("posix_fadvise", file, 0L, 0L, advice);
    }

    static int statvfs(byte[] path, long[] status) {
        return callInt("statvfs", path, status);
    }

    static int fdatasync(int file) {
        return callInt("fdatasync", file);
    }

    /** Starts writing a file's dirty pages to disk, without waiting for them. */
    static int startWriteback(int file) {
        return callInt("sync_file_range", file, 0L, 0L, SYNC_FILE_RANGE_WRITE);
    }

    static int syncfs(int file) {
        return callInt("syncfs", file);
    }

    static int mkdir(byte[] path, int mode) {
        return callInt("mkdir", path, mode);
    }

    static int mkfifo(byte[] path, int mode) {
        return callInt("mkfifo", path, mode);
    }

    static int symlink(byte[] target, byte[] path) {
        return callInt("symlink", target, path);
    }

    static int link(byte[] existing, byte[] path) {
        return callInt("link", existing, path);
    }

    static int lchown(byte[] path, int user, int group) {
        return callInt("lchown", path, user, group);
    }

    static int chmod(byte[] path, int mode) {
        return callInt("chmod", path, mode);
    }

    static int lsetxattr(byte[] path, byte[] name, byte[] value, long size, int flags) {
        return callInt("lsetxattr", path, name, value, size, flags);
    }

    static int utimensat(int directory, byte[] path, long[] times, int flags) {
        return callInt("utimensat", directory, path, times, flags);
    }
}
