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

/** Requests a page from many hosts in parallel. Owns the {@code bowline-audit-ask} threads, which exit when idle. */
public final class PageFanOut {
    private static final Logger LOG = LoggerFactory.getLogger(PageFanOut.class);
    private static final Duration TIMEOUT = Duration.ofSeconds(5);
    private static final int THREADS = 16;

    private final AuditRequester requester;
    private final ThreadPoolExecutor threads = ThreadPools.queued("bowline-audit-ask", THREADS);

    public PageFanOut(AuditRequester requester) {
        this.requester = requester;
    }

    /** Stops the threads. */
    public void stop() {
        threads.shutdownNow();
    }

    /** Queries all hosts and waits up to five seconds. Hosts that do not respond in time are reported as missing. */
    public void request(Collection<HostId> hosts, int maxLines, Optional<Instant> before, PageMerge into) {
        long end = System.nanoTime() + TIMEOUT.toNanos();
        Map<HostId, Future<?>> pending = new HashMap<>();
        for (HostId host : hosts) {
            pending.put(host, threads.submit(() -> fetch(host, maxLines, before, into, end)));
        }
        pending.forEach((host, response) -> await(host, response, into, end));
    }

    private static void await(HostId host, Future<?> response, PageMerge into, long end) {
        try {
            response.get(Math.max(0, end - System.nanoTime()), TimeUnit.NANOSECONDS);
        } catch (TimeoutException e) {
            response.cancel(false);
            into.missing(host, timeoutMessage());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            into.missing(host, "the request was interrupted");
        } catch (ExecutionException e) {
            LOG.warn("Could not fetch the audit log of {}", host, e);
            into.missing(host, "the request failed: " + e.getCause());
        }
    }

    private void fetch(HostId host, int maxLines, Optional<Instant> before, PageMerge into, long end) {
        if (System.nanoTime() - end >= 0) {
            into.missing(host, timeoutMessage());
            return;
        }
        try {
            requester.page(host, maxLines, before, into);
        } catch (IOException e) {
            LOG.debug("Could not fetch audit lines from {}", host, e);
            into.missing(host, String.valueOf(e.getMessage()));
        }
    }

    private static String timeoutMessage() {
        return "no response within " + TIMEOUT.toSeconds() + " s";
    }
}
