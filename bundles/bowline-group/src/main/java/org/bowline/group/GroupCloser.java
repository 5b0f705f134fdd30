package org.bowline.group;

import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import org.bowline.base.thread.NamedThreads;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Closes the previous group in the background after this host has moved to a new one, because Ratis takes up to a
 * second to stop. Owns the thread {@code bowline-group-end}, which exists only while a group is closing.
 */
final class GroupCloser implements Closeable {
    private static final Logger LOG = LoggerFactory.getLogger(GroupCloser.class);

    private final Duration limit;
    private volatile Thread closing = new Thread(); // placeholder that is never started

    /** @param limit how long to wait for a group to close */
    GroupCloser(Duration limit) {
        this.limit = limit;
    }

    /**
     * Starts closing the group. Call {@link #await} before closing another one.
     *
     * @param after the action to run afterwards, even if closing failed
     */
    void begin(Closeable previous, Runnable after) {
        closing = NamedThreads.start("bowline-group-end", () -> close(previous, after));
    }

    private static void close(Closeable previous, Runnable after) {
        try {
            previous.close();
        } catch (IOException | RuntimeException e) {
            LOG.warn("The previous group did not close cleanly; deleting its files anyway", e);
        }
        try {
            after.run();
        } catch (RuntimeException e) {
            LOG.warn("Cannot delete the files of the previous group; will retry at the next start", e);
        }
    }

    /**
     * Waits until the previous group is closed, so that it cannot interfere with the next move.
     *
     * @throws IOException on timeout
     */
    void await() throws IOException {
        NamedThreads.join(closing, limit);
        if (closing.isAlive()) {
            throw new IOException(
                    "this host's previous group did not close within " + limit.toSeconds() + " s; try again");
        }
    }

    /**
     * Waits for the previous group to close. If the wait times out, that group's files are deleted at the next start.
     */
    @Override
    public void close() {
        NamedThreads.join(closing, limit);
        if (closing.isAlive()) {
            LOG.warn("The previous group did not close in time; its files will be deleted at the next start");
        }
    }
}
