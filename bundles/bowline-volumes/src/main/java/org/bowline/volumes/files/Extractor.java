package org.bowline.volumes.files;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.RandomAccessFile;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.bowline.api.content.Digest;
import org.bowline.api.content.chunks.ChunkStore;
import org.bowline.base.libc.CLibrary;
import org.bowline.base.process.FileTree;
import org.bowline.spi.shell.CommandOutput;
import org.bowline.volumes.files.DiskUsage.Disk;
import org.bowline.volumes.tree.Block;
import org.bowline.volumes.tree.ChunkCodec;
import org.bowline.volumes.tree.FileEntry;
import org.bowline.volumes.tree.FileStatus;
import org.bowline.volumes.tree.TreeReader;
import org.bowline.volumes.tree.ValidatingReader;

/**
 * Writes an untrusted tree to disk. Each entry is created exclusively, in a directory that the same run has created, so
 * no path can lead through a symbolic link.
 */
public final class Extractor {
    private static final int PAGE = 4096; // bytes; the granularity of holes
    private static final int WRITE_BEHIND = (16 << 20) / Block.SIZE; // blocks; shortens the final flush
    private static final byte[] ZEROS = new byte[PAGE];

    private final ChunkStore store;
    private final ChunkCodec codec;
    private final ValidatingReader tree;
    private final String data;
    private final String links;
    private final FileStore disk;
    private final long reserve;
    private final Deque<FileEntry> parents = new ArrayDeque<>();

    private Extractor(ChunkStore store, ChunkCodec codec, Digest root, Path directory) throws IOException {
        this.store = store;
        this.codec = codec;
        tree = new ValidatingReader(store::read, codec, root);
        data = Libc.raw(directory.resolve("data"));
        links = Libc.raw(Files.createDirectory(directory.resolve("links")));
        disk = Files.getFileStore(directory);
        reserve = Disk.of(directory).reserve();
    }

    /** Returns how many bytes can be extracted into a directory. */
    public static long freeSpace(Path directory) throws IOException {
        Disk disk = Disk.of(directory);
        return Math.max(0, disk.free().bytes() - disk.reserve());
    }

    /** Estimates how many bytes a tree needs on disk. Holes need none, and hard links count once. */
    public static long neededSpace(ChunkStore store, ChunkCodec codec, Digest root) throws IOException {
        long bytes = 0;
        Set<Long> linked = new HashSet<>();
        TreeReader tree = new TreeReader(store, codec, root);
        for (int count = 0; tree.hasEntry() && count < FileEntry.MAX_COUNT; tree.advance(), count++) {
            FileStatus status = tree.entry().status();
            long stored = 0;
            while (tree.nextBlock() != null) {
                stored += Block.SIZE;
            }
            if (!status.linked() || linked.add(status.inode())) {
                bytes += (Math.min(stored, status.size()) + PAGE - 1) / PAGE * PAGE;
            }
        }
        return bytes;
    }

    /**
     * Extracts a tree, flushes it to disk, and returns its location.
     *
     * @param directory an empty directory that no other user can enter; the caller deletes it
     */
    public static Path extract(ChunkStore store, ChunkCodec codec, Digest root, Path directory) throws IOException {
        try (OpenFile opened = OpenFile.open(Libc.raw(directory), 0)) { // syncfs reports the errors since this call
            new Extractor(store, codec, root, directory).run();
            FileTree.delete(directory.resolve("links"));
            opened.syncFileSystem();
        }
        return directory.resolve("data");
    }

    private void run() throws IOException {
        for (; tree.hasEntry(); tree.advance()) {
            FileEntry entry = tree.entry();
            while (!parents.isEmpty() && !parents.getFirst().path().equals(entry.parent())) {
                setAttributes(parents.pop()); // last, because new files would change its time and inherit its ACL
            }
            checkSpace();
            create(entry);
        }
        while (!parents.isEmpty()) {
            setAttributes(parents.pop());
        }
    }

    private String path(FileEntry entry) {
        return data + entry.path().replace(FileEntry.SEPARATOR, '/');
    }

    private void create(FileEntry entry) throws IOException {
        FileStatus status = entry.status();
        byte[] path = Libc.cString(path(entry));
        if (status.type() == FileStatus.DIRECTORY) {
            CLibrary.check(Libc.mkdir(path, 0700), "create a directory");
            parents.push(entry);
            return;
        }
        byte[] firstLink = Libc.cString(links + "/" + status.inode() + "-" + status.modified());
        if (status.linked() && Libc.link(firstLink, path) == 0) {
            return;
        }
        switch (status.type()) {
            case FileStatus.SYMLINK ->
                CLibrary.check(Libc.symlink(Libc.cString(entry.target()), path), "create a link");
            case FileStatus.FIFO -> CLibrary.check(Libc.mkfifo(path, 0600), "create a FIFO");
            default -> write(entry);
        }
        setAttributes(entry);
        if (status.linked()) {
            CLibrary.check(Libc.link(path, firstLink), "create a hard link");
        }
    }

    private void write(FileEntry entry) throws IOException {
        try (OpenFile created = OpenFile.open(path(entry), Libc.O_CREAT | Libc.O_EXCL);
                RandomAccessFile file = new RandomAccessFile(created.path(), "rw")) {
            for (Block block = tree.nextBlock(); block != null; block = tree.nextBlock()) {
                checkSpace();
                byte[] bytes = codec.loadBlock(store::read, block.chunk());
                boolean sparse = entry.status().sparse();
                for (int at = 0, length; at < bytes.length; at += length) {
                    length = Math.min(sparse ? PAGE : Block.SIZE, bytes.length - at);
                    if (!sparse || !Arrays.equals(bytes, at, at + length, ZEROS, 0, length)) {
                        file.seek(block.index() * Block.SIZE + at);
                        file.write(bytes, at, length);
                    }
                }
                if ((block.index() + 1) % WRITE_BEHIND == 0) {
                    CLibrary.check(Libc.startWriteback(created.descriptor()), "write a file to disk");
                }
            }
            file.setLength(entry.status().size());
        }
    }

    /** Changing the owner clears the setuid bit and file capabilities, so it comes first. */
    private void setAttributes(FileEntry entry) throws IOException {
        FileStatus status = entry.status();
        byte[] path = Libc.cString(path(entry));
        CLibrary.check(Libc.lchown(path, status.user(), status.group()), "set the owner of a file");
        if (status.type() != FileStatus.SYMLINK) {
            for (Map.Entry<String, String> attribute : entry.attributes().entrySet()) {
                String value = attribute.getValue();
                CLibrary.check(
                        Libc.lsetxattr(path, Libc.cString(attribute.getKey()), Libc.cString(value), value.length(), 0),
                        "set an extended attribute");
            }
            CLibrary.check(Libc.chmod(path, status.mode() & 07777), "set the mode of a file");
        }
        Instant time = Instant.EPOCH.plusNanos(status.modified());
        long[] times = {time.getEpochSecond(), time.getNano(), time.getEpochSecond(), time.getNano()};
        CLibrary.check(Libc.utimensat(Libc.AT_FDCWD, path, times, Libc.AT_SYMLINK_NOFOLLOW), "set the time of a file");
    }

    private void checkSpace() throws IOException {
        if (Thread.currentThread().isInterrupted()) {
            throw new InterruptedIOException("the restore was interrupted");
        }
        if (disk.getUsableSpace() < reserve) {
            throw new IOException("the disk is full: less than " + CommandOutput.size(reserve) + " would remain");
        }
    }
}
