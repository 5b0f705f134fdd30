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
 * Writes all frames for one client on a dedicated thread. The shell's own threads cannot do this, because Ctrl-C
 * interrupts them, and an interrupt during a write would close the channel.
 */
final class FrameWriter implements Runnable {
    private static final Logger LOG = LoggerFactory.getLogger(FrameWriter.class);
    private static final int MAX_QUEUED = 64; // frames

    private static final ShellFrame HANG_UP = ShellFrame.exit(-1); // stops the writer thread; never sent

    private final ByteChannel socket;
    private final BlockingQueue<ShellFrame> queue = new LinkedBlockingQueue<>();
    private final Semaphore space = new Semaphore(MAX_QUEUED);
    // guarded by this
    private boolean ended;
    private boolean disconnected;

    FrameWriter(ByteChannel socket) {
        this.socket = socket;
    }

    /**
     * Queues a frame. Blocks uninterruptibly while the queue is full. Does nothing after {@link #end}.
     *
     * @throws ClientGoneException if the client has disconnected
     */
    void put(ShellFrame frame) {
        space.acquireUninterruptibly();
        synchronized (this) {
            if (!ended && !disconnected) {
                queue.add(frame);
                return;
            }
            space.release(); // wake the next waiting thread
            if (disconnected) {
                throw new ClientGoneException();
            }
        }
    }

    /**
     * Sends a final message and the exit code after all queued frames, then closes the socket. Only the first call has
     * an effect. Never blocks.
     *
     * @param text the message for standard error; may be empty
     */
    synchronized void end(String text, int code) {
        if (!ended && !disconnected) {
            ended = true;
            queue.add(ShellFrame.of(ShellFrame.ERROR, text));
            queue.add(ShellFrame.exit(code));
            space.release();
        }
    }

    /** Like {@link #end}, but sends nothing more, which makes the client reconnect. */
    synchronized void endWithoutExitCode() {
        if (!ended && !disconnected) {
            ended = true;
            queue.add(HANG_UP);
            space.release();
        }
    }

    /** Discards the queued frames and makes further writes fail. */
    synchronized void hangUp() {
        disconnected = true;
        queue.clear();
        queue.add(HANG_UP);
        space.release();
    }

    @Override
    public void run() {
        try (socket) {
            for (ShellFrame next = queue.take(); !next.equals(HANG_UP); next = queue.take()) {
                space.release();
                next.write(socket);
                if (next.type() == ShellFrame.EXIT) {
                    break;
                }
            }
        } catch (IOException | InterruptedException e) {
            LOG.debug("A shell client disconnected: {}", e.toString());
        } finally {
            hangUp();
        }
    }
}
