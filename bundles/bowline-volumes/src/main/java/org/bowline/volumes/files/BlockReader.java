package org.bowline.volumes.files;

import java.io.Closeable;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import org.bowline.api.content.chunks.ChunkStore;
import org.bowline.base.hash.Sha256;
import org.bowline.base.thread.ThreadPools;
import org.bowline.volumes.api.Volumes.Watcher;
import org.bowline.volumes.tree.Block;
import org.bowline.volumes.tree.Compression;
import org.bowline.volumes.tree.FileEntry;
import org.bowline.volumes.tree.TreeReader;
import org.bowline.volumes.tree.TreeWriter;
import org.jspecify.annotations.Nullable;

/**
 * Stores the blocks of files on up to four threads, and adds them to a tree in order. Not thread-safe; the owner closes
 * it.
 */
final class BlockReader implements Closeable {
    private static final int THREADS = Math.min(4, Runtime.getRuntime().availableProcessors());
    private static final int MAX_PENDING = 32;
    private static final int FINGERPRINT = 16; // bytes

    private record Buffers(ByteBuffer direct, byte[] heap, MessageDigest sha) {}

    private interface Addition {
        void run() throws IOException, ExecutionException, InterruptedException;
    }

    private final ChunkStore store;
    private final Watcher deadline;
    private final ExecutorService pool = ThreadPools.queued("bowline-snapshot-read", THREADS);
    private final Queue<Buffers> buffers = new ConcurrentLinkedQueue<>();
    private final ByteBuffer small = ByteBuffer.allocateDirect(Block.SIZE);
    private final Queue<Addition> pending = new ArrayDeque<>();

    BlockReader(ChunkStore store, Watcher deadline) {
        this.store = store;
        this.deadline = deadline;
    }

    /** Queues an entry behind the blocks of the earlier files. */
    void add(TreeWriter out, FileEntry entry) throws IOException {
        pending.add(() -> out.add(entry));
        drain(MAX_PENDING);
    }

    /**
     * Adds the blocks of a file to a tree. A file's only block stays queued.
     *
     * @param base an earlier tree; if it is at the same path, its unchanged blocks are reused
     */
    void read(OpenFile file, FileEntry entry, TreeReader base, TreeWriter out) throws IOException {
        long size = entry.status().size();
        Block old = base.compareTo(entry.path()) == 0 ? base.nextBlock() : null;

        for (long index = 0; size > 0 && index <= (size - 1) / Block.SIZE; index++) {
            deadline.check();
            long offset = entry.status().sparse() ? file.nextData(index * Block.SIZE) : index * Block.SIZE;
            if (offset >= size) {
                break;
            }
            index = offset / Block.SIZE;
            while (old != null && old.index() < index) {
                old = base.nextBlock();
            }
            Future<Optional<Block>> block = start(file, size, index, old);
            pending.add(() -> {
                if (block.get().isPresent()) {
                    out.add(block.get().get());
                }
            });
            drain(MAX_PENDING);
        }
        if (size > Block.SIZE) {
            drain(0); // the caller closes the file
        }
    }

    private Future<Optional<Block>> start(OpenFile file, long size, long index, @Nullable Block old)
            throws IOException {
        if (size > Block.SIZE) {
            return pool.submit(() -> read(file, size, index, old));
        }
        byte[] data = new byte[file.read(small, (int) size, 0)];
        small.get(0, data);
        return pool.submit(() -> data.length == 0
                ? Optional.empty()
                : Optional.of(new Block(0, Compression.store(store, data, data.length), new byte[0])));
    }

    /** Adds the queued entries and blocks to their tree, except for the given number. */
    void drain(int remaining) throws IOException {
        try {
            while (pending.size() > remaining) {
                pending.remove().run();
            }
        } catch (ExecutionException e) {
            throw e.getCause() instanceof IOException failure ? failure : new IOException(e.getCause());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException();
        }
    }

    /** Returns empty if the file has been truncated. */
    private Optional<Block> read(OpenFile file, long size, long index, @Nullable Block old) throws IOException {
        Buffers own = Objects.requireNonNullElseGet(
                buffers.poll(),
                () -> new Buffers(ByteBuffer.allocateDirect(Block.SIZE), new byte[Block.SIZE], Sha256.digest()));
        try {
            long offset = index * Block.SIZE;
            int length = file.read(own.direct(), (int) Math.min(Block.SIZE, size - offset), offset);
            if (length == 0) {
                return Optional.empty();
            }
            own.direct().get(0, own.heap(), 0, length);
            own.sha().update(own.heap(), 0, length);
            byte[] fingerprint = Arrays.copyOf(own.sha().digest(), FINGERPRINT);
            if (old != null && Arrays.equals(old.fingerprint(), fingerprint)) {
                return Optional.of(new Block(index, old.hash(), fingerprint));
            }
            return Optional.of(new Block(index, Compression.store(store, own.heap(), length), fingerprint));
        } finally {
            buffers.add(own);
        }
    }

    @Override
    public void close() {
        pool.shutdownNow();
    }
}
