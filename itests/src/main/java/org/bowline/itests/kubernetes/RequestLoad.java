package org.bowline.itests.kubernetes;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.bowline.itests.Site;

/**
 * Sends {@code GET /} on a new connection every 50 ms until it is closed. Requests run concurrently, so one that hangs
 * does not delay the next. A request fails unless it connects within one second, which a lost packet prevents, and
 * receives status 200 and the whole body in time. Thread-safe.
 */
public final class RequestLoad implements AutoCloseable {
    /** The time for a response in tests that look for lost requests, not slow ones. */
    public static final Duration BUSY_MACHINE = Duration.ofSeconds(5);

    private static final Duration INTERVAL = Duration.ofMillis(50);
    private static final Duration TIMEOUT = Duration.ofSeconds(1);

    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
    private final ExecutorService senders = Executors.newCachedThreadPool();
    private final Queue<Failure> failures = new ConcurrentLinkedQueue<>();
    private final AtomicInteger requests = new AtomicInteger();
    private final Duration timeout;
    private long lastTick = System.nanoTime(); // used only by the timer
    private volatile long longestPause; // nanoseconds

    /** A failed request, with the time at which it started. */
    public record Failure(Instant start, String reason) {
        /** Returns whether the first packet, or the answer to it, was lost. */
        public boolean isConnectTimeout() {
            return reason.endsWith("Connect timed out");
        }
    }

    /** Starts sending requests that may take one second. */
    public RequestLoad(String address, int port) {
        this(address, port, TIMEOUT);
    }

    /** Starts sending requests that may take the given time. */
    public RequestLoad(String address, int port, Duration timeout) {
        this.timeout = timeout;
        // A fixed rate would send a burst after each pause of this JVM, and overflow the servers' listen queues.
        var _ = timer.scheduleWithFixedDelay(() -> tick(address, port), 0, INTERVAL.toMillis(), TimeUnit.MILLISECONDS);
    }

    private void tick(String address, int port) {
        long now = System.nanoTime();
        longestPause = Math.max(longestPause, now - lastTick);
        lastTick = now;
        senders.execute(() -> send(address, port));
    }

    /** The longest time between two requests. If it exceeds the timeout, this JVM or the whole machine was paused. */
    public Duration longestPause() {
        return Duration.ofNanos(longestPause);
    }

    /** Sends one request and returns the response body. */
    public static String get(String address, int port) throws IOException {
        return get(address, port, BUSY_MACHINE);
    }

    /** Uses a socket because HTTP clients reuse connections and retry. */
    private static String get(String address, int port, Duration timeout) throws IOException {
        long deadline = System.nanoTime() + timeout.toNanos();
        try (Socket socket = new Socket()) {
            socket.connect(new InetSocketAddress(address, port), (int) TIMEOUT.toMillis());
            socket.setSoTimeout((int) Math.max(1, TimeUnit.NANOSECONDS.toMillis(deadline - System.nanoTime())));
            socket.getOutputStream().write("GET / HTTP/1.0\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
            String response = new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            if (System.nanoTime() > deadline) {
                throw new IOException("The response took longer than " + timeout.toMillis() + " ms");
            }
            String[] parts = response.split("\r\n\r\n", 2);
            if (parts.length < 2 || !parts[0].matches("(?s)HTTP/1\\.[01] 200\\b.*")) {
                throw new IOException("Unexpected response: " + parts[0]);
            }
            return parts[1];
        }
    }

    private void send(String address, int port) {
        Instant start = Instant.now();
        try {
            get(address, port, timeout);
        } catch (IOException e) {
            failures.add(new Failure(start, e.toString()));
        }
        requests.incrementAndGet();
    }

    /** The number of requests that have succeeded or failed so far. */
    public int requests() {
        return requests.get();
    }

    /** The failures so far, oldest first. */
    public List<Failure> failures() {
        return failures.stream().sorted(Comparator.comparing(Failure::start)).toList();
    }

    /** Waits until no request has failed for the given time, counted from this call at the earliest. */
    public void awaitNoFailuresFor(Duration period) throws IOException {
        Instant called = Instant.now();
        Site.await("no failed request for " + period.toSeconds() + " s", Site.TIMEOUT, () -> {
            Instant since = Instant.now().minus(period).minus(timeout); // newer requests may still fail
            return since.isAfter(called)
                    && failures.stream().allMatch(failure -> failure.start().isBefore(since));
        });
    }

    /**
     * Returns the time from the given instant to the start of the last failed request, or zero if none failed since.
     */
    public Duration failingAfter(Instant event) {
        return failures.stream()
                .map(failure -> Duration.between(event, failure.start()))
                .reduce(Duration.ZERO, (longest, next) -> next.compareTo(longest) > 0 ? next : longest);
    }

    /** Stops sending, and waits for the requests in progress. The results remain available. */
    @Override
    public void close() {
        try {
            for (ExecutorService executor : List.of(timer, senders)) {
                executor.shutdown();
                executor.awaitTermination(1, TimeUnit.MINUTES);
            }
        } catch (InterruptedException e) {
            senders.shutdown();
            Thread.currentThread().interrupt();
        }
    }
}
