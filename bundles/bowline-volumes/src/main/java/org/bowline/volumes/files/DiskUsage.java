package org.bowline.volumes.files;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Path;
import java.util.concurrent.atomic.LongAdder;
import org.bowline.base.libc.CLibrary;
import org.bowline.volumes.tree.FileEntry;
import org.bowline.volumes.tree.FileStatus;

/**
 * What a directory occupies on its disk. The directory is untrusted, and may change during a call. Calls read the
 * metadata of all its files.
 *
 * @param bytes the allocated blocks, which exclude holes and include preallocated space
 * @param files the number of inodes
 */
public record DiskUsage(long bytes, long files) {

    /** The size of a file system, and what is available to users other than root, as the kubelet sees it. */
    public record Disk(DiskUsage total, DiskUsage free) {
        /**
         * Returns the unit of the limits on free bytes. It shrinks with a small disk, which would otherwise always be
         * low.
         */
        public long margin() {
            return Math.min(1L << 30, total.bytes() / 8);
        }

        /**
         * Returns the bytes that snapshots and restores leave free: one margin more than a volume needs to keep
         * running.
         */
        public long reserve() {
            return 3 * margin();
        }

        /** Returns the file system that contains a path, at the cost of one system call. */
        public static Disk of(Path path) throws IOException {
            long[] status = new long[16]; // struct statvfs
            CLibrary.check(Libc.statvfs(Libc.cString(Libc.raw(path)), status), "read the free space of " + path);
            long blockSize = status[1];
            return new Disk(
                    new DiskUsage(status[2] * blockSize, status[5]), new DiskUsage(status[4] * blockSize, status[7]));
        }
    }

    interface Visitor {
        void visit(OpenFile parent, String name, OpenFile.Allocation allocation) throws IOException;
    }

    public static DiskUsage of(Path directory) throws IOException {
        LongAdder bytes = new LongAdder();
        LongAdder files = new LongAdder();
        walk(directory, (parent, name, allocation) -> {
            bytes.add(allocation.bytes() / allocation.links());
            files.increment();
        });
        return new DiskUsage(bytes.sum(), files.sum());
    }

    static void walk(Path directory, Visitor visitor) throws IOException {
        try (OpenFile root = OpenFile.open(Libc.raw(directory), 0)) {
            walk(root, 0, visitor);
        }
    }

    private static void walk(OpenFile directory, int depth, Visitor visitor) throws IOException {
        directory.list(name -> {
            if (Thread.currentThread().isInterrupted()) {
                throw new InterruptedIOException();
            }
            OpenFile.Allocation allocation = directory.allocation(name);
            visitor.visit(directory, name, allocation);
            if (allocation.type() == FileStatus.DIRECTORY && depth < FileEntry.MAX_DEPTH) {
                try (OpenFile child = directory.child(name)) {
                    if (child != null && child.status("").type() == FileStatus.DIRECTORY) {
                        walk(child, depth + 1, visitor);
                    }
                }
            }
        });
    }
}
