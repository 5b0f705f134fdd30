package org.bowline.volumes.files;

import java.io.Closeable;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.bowline.api.content.Digest;
import org.bowline.api.content.chunks.ChunkStore;
import org.bowline.volumes.api.Volumes.Watcher;
import org.bowline.volumes.files.BlockReader.Mode;
import org.bowline.volumes.tree.Block;
import org.bowline.volumes.tree.ChunkCodec;
import org.bowline.volumes.tree.FileEntry;
import org.bowline.volumes.tree.FileStatus;
import org.bowline.volumes.tree.TreeReader;
import org.bowline.volumes.tree.TreeWriter;
import org.jspecify.annotations.Nullable;

/**
 * Brings a tree up to date with a directory that an untrusted workload writes to. Call {@link #copy} while the workload
 * runs, {@link #scan} while it is paused, and {@link #merge} after it has resumed.
 *
 * <p>A file is unchanged if its status is, including its ctime. Linux updates the ctime of a memory-mapped file only
 * when a clean page is written to, so a ctime is trusted only if it is older than the last flush of the file system.
 *
 * <p>Not thread-safe. The owner closes it, and must not use it after a failure.
 */
public final class VolumeScanner implements Closeable {
    private static final Duration TIME_GRANULARITY = Duration.ofMillis(1100); // of ext4 with small inodes
    private static final Duration BUSY = Duration.ofMinutes(5); // a file that is older will hardly change in a snapshot
    private static final int MAX_NAMES = 20 << 20; // bytes of heap for sorting the directories of one path
    private static final int NAME_OVERHEAD = 52; // bytes of heap
    private static final int MAX_REFLINKS = 500; // each is an open file

    private final ChunkStore store;
    private final ChunkCodec codec;
    private final OpenFile directory;
    private final PageSpool spool;
    private final BlockReader blocks;
    private final Map<String, OpenFile> reflinks = new HashMap<>();
    private Digest root;
    private Digest changes;
    private long flushedAt; // nanoseconds since the epoch
    private Watcher deadline = () -> {};
    private long files;
    private long bytes;

    /** @param base a complete earlier tree of the directory with the same key, or null */
    public VolumeScanner(ChunkStore store, ChunkCodec codec, Path directory, @Nullable Digest base) throws IOException {
        this(store, codec, directory, base, new PageChecksums());
    }

    /** @param checksums shared by the scanners that are open at the same time, which limits their memory */
    public VolumeScanner(
            ChunkStore store, ChunkCodec codec, Path directory, @Nullable Digest base, PageChecksums checksums)
            throws IOException {
        this.store = store;
        this.codec = codec;
        changes = new TreeWriter(store, codec).finish();
        root = base == null ? changes : base;
        this.directory = OpenFile.open(Libc.raw(directory), 0);
        spool = new PageSpool(checksums);
        blocks = new BlockReader(store, codec, spool, this::checkDeadline);
    }

    /** Stores the changes so far, which shortens the next {@link #scan}. */
    public void copy() throws IOException {
        flush();
        changes = new Scan(false).run();
        merge();
    }

    /** Like a second {@link #copy}, but returns how long a {@link #scan} would have taken. */
    public Duration rehearse() throws IOException {
        flush();
        long start = System.nanoTime();
        scan(() -> {});
        Duration taken = Duration.ofNanos(System.nanoTime() - start);
        merge();
        return taken;
    }

    private void flush() throws IOException {
        flushedAt = TimeUnit.MILLISECONDS.toNanos(System.currentTimeMillis() - TIME_GRANULARITY.toMillis());
        directory.syncFileSystem();
    }

    /** Captures the remaining changes. Large files are only reflinked, or else their changed pages are spooled. */
    public void scan(Watcher pauseLimit) throws IOException {
        deadline = pauseLimit;
        spool.open(directory);
        changes = new Scan(true).run();
        deadline = () -> {};
    }

    /** Applies the captured changes, and returns the root of the tree. The store is not flushed. */
    public Digest merge() throws IOException {
        TreeReader changed = new TreeReader(store, codec, changes);
        if (!changed.hasEntry()) {
            return root;
        }
        TreeReader base = new TreeReader(store, codec, root);
        if (!base.hasEntry() && reflinks.isEmpty()) { // the first scan has found the whole tree
            return replaceRoot(changes);
        }
        TreeWriter out = new TreeWriter(store, codec);
        while (changed.hasEntry()) {
            FileEntry entry = changed.entry();
            while (base.compareTo(entry.path()) < 0) {
                base.copyTo(out);
            }
            if (entry.status().isSupported()) {
                blocks.copy(changed, out);
            } else {
                changed.advance();
            }
            try (OpenFile reflink = reflinks.remove(entry.path())) {
                if (reflink != null) {
                    blocks.read(reflink, entry, base, out, Mode.STORE);
                }
            }
            if (base.compareTo(entry.path()) == 0) {
                base.advance();
            }
        }
        while (base.hasEntry()) {
            base.copyTo(out);
        }
        return replaceRoot(out.finish());
    }

    private Digest replaceRoot(Digest next) throws IOException {
        root = next;
        spool.close();
        changes = new TreeWriter(store, codec).finish();
        return root;
    }

    /** Returns the total size of the regular files at the last scan, including holes. */
    public long bytes() {
        return bytes;
    }

    private void checkDeadline() throws IOException {
        deadline.check();
        if (Thread.currentThread().isInterrupted()) {
            throw new InterruptedIOException("the snapshot was interrupted");
        }
    }

    /** One walk through the directory, which writes a tree of the entries that differ from {@link #root}. */
    private final class Scan {
        private final TreeReader base = new TreeReader(store, codec, root);
        private final TreeWriter out = new TreeWriter(store, codec);
        private final boolean paused;
        private int reflinksLeft;
        private int namesLeft = MAX_NAMES;

        Scan(boolean paused) throws IOException {
            this.paused = paused;
            reflinksLeft = paused ? MAX_REFLINKS : 0;
        }

        Digest run() throws IOException {
            files = 0;
            bytes = 0;
            visit(directory, "", 0);
            while (base.hasEntry()) {
                delete();
            }
            blocks.drain(0);
            return out.finish();
        }

        private void delete() throws IOException {
            blocks.add(out, new FileEntry(base.entry().path(), FileStatus.DELETED, "", Map.of()));
            base.advance();
        }

        private boolean skipIfUnchanged(String path, FileStatus status) throws IOException {
            boolean unchanged =
                    base.compareTo(path) == 0 && base.entry().status().equals(status);
            if (unchanged) {
                base.advance();
            }
            return unchanged;
        }

        private void visit(OpenFile file, String path, int depth) throws IOException {
            FileStatus status = file.status(""); // the name may have referred to another file a moment ago
            if (status.isSupported() && !skipIfUnchanged(path, status)) {
                boolean link = status.type() == FileStatus.SYMLINK;
                FileEntry entry = new FileEntry(
                        path,
                        status.changed() < flushedAt ? status : status.unstable(),
                        link ? file.linkTarget() : "",
                        link ? Map.of() : file.attributes());
                blocks.add(out, entry);
                if (status.type() == FileStatus.REGULAR && status.size() > 0) {
                    read(file, entry);
                }
                if (base.compareTo(path) == 0) {
                    base.advance();
                }
            }
            if (status.type() == FileStatus.DIRECTORY) {
                int before = namesLeft;
                for (String name : sortedNames(file)) {
                    visitChild(file, name, path + FileEntry.SEPARATOR + name, depth + 1);
                }
                namesLeft = before;
            }
        }

        private List<String> sortedNames(OpenFile parent) throws IOException {
            List<String> names = new ArrayList<>();
            parent.list(name -> {
                namesLeft -= NAME_OVERHEAD + name.length();
                if (++files >= FileEntry.MAX_COUNT || namesLeft < 0) {
                    throw new IOException(
                            namesLeft < 0
                                    ? "a directory has too many files (more than " + names.size() + ")"
                                    : "the volume has too many files (more than " + FileEntry.MAX_COUNT + ")");
                }
                names.add(name);
            });
            return names.stream().sorted().distinct().toList(); // a concurrent rename can list a name twice
        }

        private void visitChild(OpenFile parent, String name, String path, int depth) throws IOException {
            checkDeadline();
            if (depth > FileEntry.MAX_DEPTH || path.length() > FileEntry.MAX_PATH) {
                throw new IOException("a path has more than %d levels or %d bytes"
                        .formatted(FileEntry.MAX_DEPTH, FileEntry.MAX_PATH));
            }
            while (base.compareTo(path) < 0) {
                delete();
            }
            FileStatus status = parent.status(name);
            bytes += status.type() == FileStatus.REGULAR ? Math.min(status.size(), Long.MAX_VALUE - bytes) : 0;
            if (status.type() == FileStatus.DIRECTORY || !skipIfUnchanged(path, status)) {
                try (OpenFile child = parent.child(name)) {
                    if (child != null) {
                        visit(child, path, depth);
                    }
                }
            }
        }

        private void read(OpenFile reference, FileEntry entry) throws IOException {
            try (OpenFile file = OpenFile.open(reference.path(), 0)) {
                if (reflinksLeft > 0 && entry.status().size() > 4 * Block.SIZE) {
                    OpenFile reflink = file.reflink(directory);
                    reflinksLeft = reflink == null ? 0 : reflinksLeft - 1;
                    if (reflink != null) {
                        reflinks.put(entry.path(), reflink);
                        return;
                    }
                }
                blocks.read(file, entry, base, out, mode(entry.status()));
            }
        }

        private Mode mode(FileStatus status) {
            if (paused) {
                return Mode.SPOOL;
            }
            return status.modified() > flushedAt - BUSY.toNanos() ? Mode.REMEMBER : Mode.STORE;
        }
    }

    @Override
    public void close() {
        blocks.close();
        reflinks.values().forEach(OpenFile::close);
        directory.close();
        spool.close();
    }
}
