package org.bowline.shell.server;

import java.io.IOException;
import java.nio.channels.ByteChannel;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import org.bowline.base.shell.ShellFrame;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes all that goes to one client. Its one thread alone writes to the socket: an interrupt of a thread that writes
 * to a channel closes the channel, and the shell interrupts its threads at Ctrl-C.
 */
final class FrameWriter implements Runnable {
    private static final Logger LOG = LoggerFactory.getLogger(FrameWriter.class);
    private static final int MOST = 64; // frames

    private static final ShellFrame HANG_UP = ShellFrame.exit(-1); // ends the thread, and is not sent

    private final ByteChannel socket;
    private final BlockingQueue<ShellFrame> waiting = new LinkedBlockingQueue<>();
    private final Semaphore space = new Semaphore(MOST);
    // guarded by this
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
        space.acquireUninterruptibly();
        synchronized (this) {
            if (!ended && !gone) {
                waiting.add(frame);
                return;
            }
            space.release(); // wakes the next thread that waits
            if (gone) {
                throw new ClientGoneException();
            }
        }
    }

    /**
     * Sends a last text and the exit code after all that was queued, then closes the socket. Only the first call
     * counts. Never waits.
     *
     * @param text for standard error; may be empty
     */
    synchronized void end(String text, int code) {
        if (!ended && !gone) {
            ended = true;
            waiting.add(ShellFrame.of(ShellFrame.ERROR, text));
            waiting.add(ShellFrame.exit(code));
            space.release();
        }
    }

    /** Drops what was queued and fails whoever still writes. */
    synchronized void hangUp() {
        gone = true;
        waiting.clear();
        waiting.add(HANG_UP);
        space.release();
    }

    @Override
    public void run() {
        try (socket) {
            for (ShellFrame next = waiting.take(); next != HANG_UP; next = waiting.take()) {
                space.release();
                next.write(socket);
                if (next.type() == ShellFrame.EXIT) {
                    break;
                }
            }
        } catch (IOException | InterruptedException e) {
            LOG.debug("A shell client went away: {}", e.toString());
        } finally {
            hangUp();
        }
    }
}
