package org.bowline.shell.server;

import java.io.IOException;
import java.nio.channels.ByteChannel;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import org.bowline.base.shell.ShellFrame;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes all that goes to one client. Its one thread alone writes to the socket: an interrupt of a thread that writes
 * to a channel closes the channel, and the shell interrupts its threads at Ctrl-C.
 */
final class FrameWriter implements Runnable {
    private static final Logger LOG = LoggerFactory.getLogger(FrameWriter.class);
    private static final int MOST = 64; // frames

    private final ByteChannel socket;
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition changed = lock.newCondition();
    // guarded by lock
    private final Queue<ShellFrame> waiting = new ArrayDeque<>();
    private boolean ended;
    private boolean gone;

    FrameWriter(ByteChannel socket) {
        this.socket = socket;
    }

    /**
     * Queues a frame; waits while the queue is full, also when interrupted. After {@link #end} it does nothing.
     *
     * @throws ClientGoneException if the client is gone
     */
    void put(ShellFrame frame) {
        lock.lock();
        try {
            while (!gone && !ended && waiting.size() >= MOST) {
                changed.awaitUninterruptibly();
            }
            if (gone) {
                throw new ClientGoneException();
            }
            if (!ended) {
                waiting.add(frame);
                changed.signalAll();
            }
        } finally {
            lock.unlock();
        }
    }

    /** Sends the exit code after all that was queued, then closes the socket. Only the first counts. */
    void end(int code) {
        end("", code);
    }

    /**
     * Sends a last text on standard error, then the exit code as above. Never waits.
     *
     * @param text empty if there is none
     */
    void end(String text, int code) {
        lock.lock();
        try {
            if (!ended && !gone) {
                ended = true;
                if (!text.isEmpty()) {
                    waiting.add(ShellFrame.of(ShellFrame.ERROR, text));
                }
                waiting.add(ShellFrame.exit(code));
                changed.signalAll();
            }
        } finally {
            lock.unlock();
        }
    }

    /** Drops what was queued and fails whoever still writes. */
    void hangUp() {
        lock.lock();
        try {
            gone = true;
            waiting.clear();
            changed.signalAll();
        } finally {
            lock.unlock();
        }
    }

    @Override
    public void run() {
        try (socket) {
            ShellFrame next;
            do {
                next = take();
                if (next != null) {
                    next.write(socket);
                }
            } while (next != null && next.type() != ShellFrame.EXIT);
        } catch (IOException e) {
            LOG.debug("A shell client went away: {}", e.toString());
        } finally {
            hangUp();
        }
    }

    private @Nullable ShellFrame take() {
        lock.lock();
        try {
            while (waiting.isEmpty() && !gone) {
                changed.awaitUninterruptibly();
            }
            changed.signalAll();
            return waiting.poll();
        } finally {
            lock.unlock();
        }
    }
}
