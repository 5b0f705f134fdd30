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
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import org.bowline.api.content.chunks.ChunkStore;
import org.bowline.base.hash.Sha256;
import org.bowline.base.thread.ThreadPools;
import org.bowline.volumes.api.Volumes.Watcher;
import org.bowline.volumes.tree.Block;
import org.bowline.volumes.tree.ChunkCodec;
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

    /** How the blocks of a large file are read. */
    enum Mode {
        /** Compresses and stores each changed block. */
        STORE,
        /** Like {@link #STORE}, and prepares for {@link #SPOOL}. */
        REMEMBER,
        /** Adds patches where possible, which {@link BlockReader#copy} stores later. */
        SPOOL
    }

    private interface BufferTask {
        Optional<Block> run(Buffers own) throws IOException;
    }

    private record Buffers(ByteBuffer direct, byte[] heap, MessageDigest sha) {}

    private interface Addition {
        void run() throws IOException, ExecutionException, InterruptedException;
    }

    private final ChunkStore store;
    private final ChunkCodec codec;
    private final PageSpool spool;
    private final Watcher deadline;
    private final ExecutorService pool = ThreadPools.queued("bowline-snapshot-read", THREADS);
    private final Queue<Buffers> buffers = new ConcurrentLinkedQueue<>();
    private final ByteBuffer small = ByteBuffer.allocateDirect(Block.SIZE);
    private final Queue<Addition> pending = new ArrayDeque<>();

    BlockReader(ChunkStore store, ChunkCodec codec, PageSpool spool, Watcher deadline) {
        this.store = store;
        this.codec = codec;
        this.spool = spool;
        this.deadline = deadline;
    }

    /** Queues an entry behind the blocks of the earlier files. */
    void add(TreeWriter out, FileEntry entry) throws IOException {
        pending.add(() -> out.add(entry));
        drain(MAX_PENDING);
    }

    private void add(TreeWriter out, Future<Optional<Block>> block) throws IOException {
        pending.add(() -> {
            if (block.get().isPresent()) {
                out.add(block.get().get());
            }
        });
        drain(MAX_PENDING);
    }

    /** Copies the current entry of a tree of changes, stores its patches, and moves to the next entry. */
    void copy(TreeReader changes, TreeWriter out) throws IOException {
        out.add(changes.entry());
        for (Block block = changes.nextBlock(); block != null; block = changes.nextBlock()) {
            add(out, PageSpool.isPatch(block) ? resolve(block) : CompletableFuture.completedFuture(Optional.of(block)));
        }
        drain(0);
        changes.advance();
    }

    private Future<Optional<Block>> resolve(Block patch) {
        return submit(own -> {
            own.direct().put(0, codec.loadBlock(store::read, patch.chunk()));
            spool.apply(patch, own.direct());
            Block block = store(own, Block.SIZE, patch.index(), null);
            spool.remember(block, own.direct());
            return Optional.of(block);
        });
    }

    /**
     * Adds the blocks of a file to a tree. A file's only block stays queued.
     *
     * @param base an earlier tree; if it is at the same path, its unchanged blocks are reused
     */
    void read(OpenFile file, FileEntry entry, TreeReader base, TreeWriter out, Mode mode) throws IOException {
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
            add(out, start(file, size, index, old, mode));
        }
        if (size > Block.SIZE) {
            drain(0); // the caller closes the file
        }
    }

    private Future<Optional<Block>> start(OpenFile file, long size, long index, @Nullable Block old, Mode mode)
            throws IOException {
        if (size > Block.SIZE) {
            return submit(own -> read(own, file, size, index, old, mode));
        }
        byte[] data = new byte[file.read(small, (int) size, 0)];
        small.get(0, data);
        return pool.submit(() -> data.length == 0
                ? Optional.empty()
                : Optional.of(new Block(0, codec.storeBlock(store, data, data.length), new byte[0])));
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

    private Future<Optional<Block>> submit(BufferTask task) {
        return pool.submit(() -> {
            Buffers own = Objects.requireNonNullElseGet(
                    buffers.poll(),
                    () -> new Buffers(ByteBuffer.allocateDirect(Block.SIZE), new byte[Block.SIZE], Sha256.digest()));
            try {
                return task.run(own);
            } finally {
                buffers.add(own);
            }
        });
    }

    /** Returns empty if the file has been truncated. */
    private Optional<Block> read(Buffers own, OpenFile file, long size, long index, @Nullable Block old, Mode mode)
            throws IOException {
        long offset = index * Block.SIZE;
        int length = file.read(own.direct(), (int) Math.min(Block.SIZE, size - offset), offset);
        if (length == 0) {
            return Optional.empty();
        }
        if (mode == Mode.SPOOL && length == Block.SIZE && old != null && old.fingerprint().length == FINGERPRINT) {
            Optional<Block> captured = spool.capture(index, own.direct(), old);
            if (captured.isPresent()) {
                return captured;
            }
        }
        Block block = store(own, length, index, old);
        if (mode != Mode.STORE && length == Block.SIZE) {
            spool.remember(block, own.direct());
        }
        return Optional.of(block);
    }

    /** Stores the start of the direct buffer, unless it equals the old block. */
    private Block store(Buffers own, int length, long index, @Nullable Block old) throws IOException {
        own.direct().get(0, own.heap(), 0, length);
        own.sha().update(own.heap(), 0, length);
        byte[] fingerprint = Arrays.copyOf(own.sha().digest(), FINGERPRINT);
        if (old != null && Arrays.equals(old.fingerprint(), fingerprint)) {
            return new Block(index, old.hash(), fingerprint);
        }
        return new Block(index, codec.storeBlock(store, own.heap(), length), fingerprint);
    }

    @Override
    public void close() {
        pool.shutdownNow();
    }
}
