package org.bowline.volumes.files;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.LongAdder;
import org.bowline.base.libc.CLibrary;
import org.bowline.volumes.tree.FileStatus;
import org.jspecify.annotations.Nullable;

/**
 * Frees blocks that were reserved with fallocate(2), but never written. That call fills a disk at once, and keeps the
 * blocks even if it fails. They read as zeros, and so do the holes that replace them, so no file's contents change.
 */
public final class Preallocation {
    private static final long MIN_GAIN = 1 << 20; // bytes for each file
    private static final int READ_ONLY = 0; // O_RDONLY

    private interface HoleConsumer {
        void accept(long offset, long length) throws IOException;
    }

    private Preallocation() {}

    /** Frees the unwritten blocks below a directory. Returns false if it had to skip a file that a process has open. */
    public static boolean release(Path directory) throws IOException {
        AtomicBoolean complete = new AtomicBoolean(true);
        DiskUsage.walk(directory, (parent, name, allocation) -> {
            try (OpenFile file = allocation.bytes() < MIN_GAIN ? null : openRegular(parent, name, Libc.O_RDWR)) {
                if (file != null && unwritten(file) >= MIN_GAIN) {
                    if (lease(file)) {
                        punch(file);
                    } else {
                        complete.set(false);
                    }
                }
            }
        });
        return complete.get();
    }

    /** Returns the unwritten bytes below a directory. Evicts its large files from the page cache. */
    public static long measure(Path directory) throws IOException {
        LongAdder bytes = new LongAdder();
        DiskUsage.walk(directory, (parent, name, allocation) -> {
            try (OpenFile file = allocation.bytes() < MIN_GAIN ? null : openRegular(parent, name, READ_ONLY)) {
                if (file != null) {
                    bytes.add(Math.max(0, unwritten(file)) / allocation.links());
                }
            }
        });
        return bytes.sum();
    }

    private static @Nullable OpenFile openRegular(OpenFile parent, String name, int access) throws IOException {
        try (OpenFile reference = parent.child(name)) {
            if (reference == null || reference.status("").type() != FileStatus.REGULAR) {
                return null;
            }
            int flags = access | Libc.O_NONBLOCK | Libc.O_CLOEXEC;
            int file = Libc.openat(Libc.AT_FDCWD, Libc.cString(reference.path()), flags, 0);
            return file < 0 ? null : new OpenFile(file); // for example, it is immutable or being executed
        }
    }

    private static long unwritten(OpenFile file) throws IOException {
        Libc.fadvise(file.descriptor(), Libc.FADV_DONTNEED); // cached zeros would count as data
        LongAdder holes = new LongAdder();
        forEachHole(file, (offset, length) -> holes.add(length));
        return file.allocation("").bytes() - (file.status("").size() - holes.sum());
    }

    /**
     * A write between finding a hole and punching it would be lost. A lease is granted only if no other process has the
     * file open or mapped, and delays those that open it.
     */
    private static boolean lease(OpenFile file) throws IOException {
        // Linux signals the holder when another process waits, and the default signal would terminate the agent.
        CLibrary.check(Libc.fcntl(file.descriptor(), Libc.F_SETSIG, Libc.SIGURG), "prepare a lease");
        return Libc.fcntl(file.descriptor(), Libc.F_SETLEASE, Libc.F_WRLCK) == 0;
    }

    private static void punch(OpenFile file) throws IOException {
        FileStatus status = file.status("");
        CLibrary.check(Libc.ftruncate(file.descriptor(), status.size()), "free the blocks after the end of a file");
        // Until it is flushed, only the page cache shows that a preallocated block has data. A search for holes can
        // miss a page that is concurrently written back and evicted.
        CLibrary.check(Libc.fdatasync(file.descriptor()), "flush a file");
        forEachHole(file, (offset, length) -> {
            if (Libc.fcntl(file.descriptor(), Libc.F_GETLEASE, 0) != Libc.F_WRLCK) {
                throw new IOException("another process is opening a file"); // Linux delays it for only 45 s
            }
            CLibrary.check(Libc.fallocate(file.descriptor(), Libc.PUNCH_HOLE, offset, length), "free unwritten blocks");
        });
        Instant time = Instant.EPOCH.plusNanos(status.modified());
        long[] times = {time.getEpochSecond(), time.getNano(), time.getEpochSecond(), time.getNano()};
        CLibrary.check(Libc.utimensat(Libc.AT_FDCWD, Libc.cString(file.path()), times, 0), "set the time of a file");
    }

    private static void forEachHole(OpenFile file, HoleConsumer holes) throws IOException {
        long size = file.status("").size();
        for (long start = file.nextHole(0); start < size; ) {
            long end = Math.min(size, file.nextData(start));
            holes.accept(start, end - start);
            start = file.nextHole(end);
        }
    }
}
