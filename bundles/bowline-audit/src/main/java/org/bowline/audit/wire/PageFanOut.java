package org.bowline.audit.wire;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.bowline.api.identity.HostId;
import org.bowline.base.thread.ThreadPools;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Asks many hosts at once for a page. Owns a few threads {@code bowline-audit-ask}, which end when nobody is asked. */
public final class PageFanOut {
    private static final Logger LOG = LoggerFactory.getLogger(PageFanOut.class);
    private static final Duration LONGEST = Duration.ofSeconds(5);
    private static final int THREADS = 16;

    private final AuditRequester requester;
    private final ThreadPoolExecutor threads = ThreadPools.queued("bowline-audit-ask", THREADS);

    public PageFanOut(AuditRequester requester) {
        this.requester = requester;
    }

    /** Ends the threads. */
    public void stop() {
        threads.shutdownNow();
    }

    /** Asks them all, and waits at most five seconds; who did not answer by then is missing. */
    public void ask(Collection<HostId> hosts, int most, Optional<Instant> before, PageMerge into) {
        long end = System.nanoTime() + LONGEST.toNanos();
        Map<HostId, Future<?>> asked = new HashMap<>();
        for (HostId host : hosts) {
            asked.put(host, threads.submit(() -> one(host, most, before, into, end)));
        }
        asked.forEach((host, answer) -> await(host, answer, into, end));
    }

    private static void await(HostId host, Future<?> answer, PageMerge into, long end) {
        try {
            answer.get(Math.max(0, end - System.nanoTime()), TimeUnit.NANOSECONDS);
        } catch (TimeoutException e) {
            answer.cancel(false);
            into.missing(host, tooLate());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            into.missing(host, "it was not waited for");
        } catch (ExecutionException e) {
            LOG.warn("Asking {} for its audit log failed", host, e);
            into.missing(host, "asking it failed: " + e.getCause());
        }
    }

    private void one(HostId host, int most, Optional<Instant> before, PageMerge into, long end) {
        if (System.nanoTime() - end >= 0) {
            into.missing(host, tooLate());
            return;
        }
        try {
            requester.page(host, most, before, into);
        } catch (IOException e) {
            LOG.debug("No lines of {}", host, e);
            into.missing(host, String.valueOf(e.getMessage()));
        }
    }

    private static String tooLate() {
        return "no answer within " + LONGEST.toSeconds() + " s";
    }
}
