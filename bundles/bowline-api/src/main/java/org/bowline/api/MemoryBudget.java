package org.bowline.api;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Accounts for the heap that one task spends on untrusted input, such as a request body or a chart. Charge the budget
 * before you allocate, and keep it open for as long as you hold the result.
 *
 * <p>A task may use 48 MiB, and the tasks of all modules share 56 MiB. The first 256 KiB of each task are always
 * granted, so that large inputs cannot prevent an admin from signing in. Therefore open one budget per request, and not
 * one per object.
 *
 * <p>Thread-safe. A charge blocks for up to 5 s while other tasks hold the memory.
 */
public final class MemoryBudget implements AutoCloseable {
    /** The input needs more memory than any task may use. A retry fails too. */
    public static final RefusalType TOO_LARGE = RefusalType.of(
            "input-too-large", 413, "The input needs too much memory", "Make the input smaller, or split it.");

    /** Other tasks hold the memory. The input may be valid, so do not remember it as invalid. */
    public static final RefusalType BUSY = RefusalType.of(
            "memory-busy", 503, "This host is busy with other large inputs", "Try again in a few seconds.");

    static final int MAX_PER_TASK = 48 << 20; // bytes
    static final int ALWAYS_GRANTED = 256 << 10; // bytes
    private static final int BLOCK = 16 << 10; // bytes

    /** Static, because there is one heap. It cannot be in bowline-base, of which each module has its own copy. */
    private static final MemoryPool AGENT = new MemoryPool(56 << 20, Duration.ofSeconds(5));

    private final Task task;
    private final @Nullable MemoryBudget parent;

    // Guarded by task.
    private final List<MemoryBudget> parts = new ArrayList<>();
    private long charged; // bytes, excluding the parts
    private boolean closed;

    private MemoryBudget(Task task, @Nullable MemoryBudget parent) {
        this.task = task;
        this.parent = parent;
    }

    /**
     * Starts a task. The caller closes the result.
     *
     * @param subject names the input at the start of a refusal's sentence, such as {@code The chart}
     */
    public static MemoryBudget open(String subject) {
        return open(subject, AGENT);
    }

    static MemoryBudget open(String subject, MemoryPool pool) {
        return new MemoryBudget(new Task(subject, pool), null);
    }

    /** Returns a budget for temporary data. It counts towards this task until it or this budget is closed. */
    public MemoryBudget part() {
        synchronized (task) {
            requireOpen();
            MemoryBudget part = new MemoryBudget(task, this);
            parts.add(part);
            return part;
        }
    }

    /**
     * Reserves heap until this budget is closed.
     *
     * @throws RefusedException {@link #TOO_LARGE} or {@link #BUSY}; nothing is charged
     */
    public void charge(long bytes) throws RefusedException {
        if (bytes < 0) {
            throw new IllegalArgumentException("Cannot charge " + bytes + " bytes");
        }
        synchronized (task) {
            requireOpen();
            task.grow(bytes);
            charged += bytes;
        }
    }

    /**
     * Like {@link InputStream#readNBytes(int)}, but charges the bytes as they arrive. Needs twice their size briefly.
     *
     * @param in read up to its end or to {@code maxBytes}; the caller closes it
     * @throws RefusedException {@link #TOO_LARGE} or {@link #BUSY}
     */
    public byte[] read(InputStream in, int maxBytes) throws IOException {
        try (MemoryBudget temporary = part()) {
            List<ByteBuffer> blocks = new ArrayList<>();
            int length = 0;
            boolean ended = false;
            while (!ended && length < maxBytes) {
                int size = Math.min(BLOCK, maxBytes - length);
                temporary.charge(size);
                byte[] block = new byte[size];
                int count = in.readNBytes(block, 0, size);
                blocks.add(ByteBuffer.wrap(block, 0, count));
                length += count;
                ended = count < size;
            }
            charge(length);
            byte[] all = new byte[length];
            blocks.forEach(ByteBuffer.wrap(all)::put);
            return all;
        }
    }

    private void requireOpen() {
        if (closed) {
            throw new IllegalStateException("The memory budget is closed: " + task.subject);
        }
    }

    /** Releases everything that was charged to this budget and its parts. Closing it again has no effect. */
    @Override
    public void close() {
        synchronized (task) {
            List.copyOf(parts).forEach(MemoryBudget::close);
            task.shrink(charged);
            charged = 0;
            closed = true;
            if (parent != null) {
                parent.parts.remove(this);
            }
        }
    }

    /** The total of a budget and its parts. Callers hold this object's lock. */
    private static final class Task {
        private final String subject;
        private final MemoryPool pool;
        private long total; // bytes

        Task(String subject, MemoryPool pool) {
            this.subject = subject;
            this.pool = pool;
        }

        void grow(long bytes) throws RefusedException {
            if (bytes > MAX_PER_TASK - total) {
                throw new RefusedException(
                        TOO_LARGE, subject + " needs more than " + (MAX_PER_TASK >> 20) + " MiB of memory");
            }
            if (!pool.acquire(pooled(total + bytes) - pooled(total))) {
                throw new RefusedException(BUSY, subject + " needs memory that other requests are using");
            }
            total += bytes;
        }

        void shrink(long bytes) {
            pool.release(pooled(total) - pooled(total - bytes));
            total -= bytes;
        }

        private static long pooled(long bytes) {
            return Math.max(0, bytes - ALWAYS_GRANTED);
        }
    }
}
