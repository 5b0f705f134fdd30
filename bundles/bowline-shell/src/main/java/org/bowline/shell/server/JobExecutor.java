package org.bowline.shell.server;

import java.lang.reflect.Field;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.apache.karaf.shell.api.console.Session;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the jobs of a session. Ctrl-C cancels a job's future, and gogo waits forever for a job that was cancelled before
 * it started. This executor therefore returns a future only once its job is running. gogo shuts the executor down.
 */
final class JobExecutor extends ThreadPoolExecutor {
    private static final Logger LOG = LoggerFactory.getLogger(JobExecutor.class);

    /** Creates a thread whenever none is idle, like the executor that it replaces. */
    JobExecutor(ThreadFactory threads) {
        super(0, Integer.MAX_VALUE, 1, TimeUnit.MINUTES, new SynchronousQueue<>(), threads);
    }

    /** Replaces the executor of a session that has not run a job yet. gogo has no setter, so this uses reflection. */
    static void install(Session session) {
        Object shell = session.get(".commandSession");
        try {
            Field field = shell.getClass().getDeclaredField("executor");
            field.setAccessible(true);
            ThreadPoolExecutor original = (ThreadPoolExecutor) field.get(shell);
            field.set(shell, new JobExecutor(original.getThreadFactory()));
            original.shutdown();
        } catch (ReflectiveOperationException | ClassCastException e) {
            LOG.warn("Could not replace the shell's executor, so Ctrl-C may block a session", e);
        }
    }

    @Override
    public Future<?> submit(Runnable job) {
        Semaphore started = new Semaphore(0);
        Future<?> future = super.submit(() -> {
            started.release();
            job.run();
        });
        started.acquireUninterruptibly(); // a job is never queued, so it starts even after a shutdown
        return future;
    }
}
