package org.bowline.itests.benchmark;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.locks.LockSupport;
import org.bowline.itests.Site;

/** Tracks the time and traffic of one upload while it is distributed to the followers. Not thread-safe. */
final class Transfer implements AutoCloseable {
    private static final Duration POLL = Duration.ofMillis(10);
    private static final Duration LIMIT = Duration.ofMinutes(30);

    private final Payload payload; // the uploaded file
    private final List<Payload> contents; // the content items that the upload creates
    private final List<Node> measured;
    private final Map<Node, Counters> before = new HashMap<>();
    private final long began; // nanos
    private final Process upload;
    private final StatusWatch watch;

    private interface Upload {
        Process on(Node leader) throws IOException;
    }

    private record Counters(long sent, long received, double cpuSeconds) {}

    /**
     * Starts the upload.
     *
     * @param measured the hosts that the benchmark case leaves undisturbed, with the leader first
     */
    Transfer(MeasuredGroup group, List<Node> measured, Payload payload) throws IOException {
        this(group, measured, payload, List.of(payload), leader -> leader.upload(payload));
    }

    /** Starts the upload of a folder. */
    Transfer(MeasuredGroup group, SmallFiles files) throws IOException {
        this(group, group.nodes(), files.archive(), files.files(), leader -> leader.upload(files));
    }

    private Transfer(MeasuredGroup group, List<Node> measured, Payload payload, List<Payload> contents, Upload start)
            throws IOException {
        this.payload = payload;
        this.contents = contents;
        this.measured = measured;
        for (Node node : group.nodes()) {
            before.put(
                    node,
                    new Counters(
                            node.link().sent(),
                            node.link().received(),
                            node.agent().cpuSeconds()));
        }
        began = System.nanoTime();
        upload = start.on(group.leader());
        watch = new StatusWatch(measured);
    }

    /** Waits until one of the given hosts has received half as many bytes as the content contains. */
    void awaitHalf(List<Node> nodes) throws IOException {
        await("half of the content has arrived", () -> {
            for (Node node : nodes) {
                boolean held =
                        node.holds(payload); // check this first, or the transfer may finish between the two checks
                if (received(node) >= payload.size() / 2) {
                    return true;
                }
                if (held) {
                    throw new IOException("the content arrived in less than half of its size; use random bytes");
                }
            }
            return false;
        });
    }

    /** Waits until the given hosts have the content, and returns the elapsed time in seconds. */
    double awaitHeld(List<Node> nodes) throws IOException {
        for (Payload content : contents) {
            await("all hold the content", () -> nodes.stream().allMatch(node -> node.holds(content)));
        }
        return (System.nanoTime() - began) / 1e9;
    }

    /**
     * Waits until the leader shows all hosts as Synced, and returns the elapsed time in seconds. Call this only after
     * all hosts have the content.
     */
    double awaitSynced() throws IOException {
        Site.awaitHosts(measured.get(0).agent(), measured.size(), Site::synced, "all are Synced", Site.TIMEOUT);
        return (System.nanoTime() - began) / 1e9;
    }

    private void await(String what, Site.Condition condition) throws IOException {
        while (!condition.holds()) {
            if (!upload.isAlive() && upload.exitValue() != 0) {
                byte[] response = upload.getInputStream().readAllBytes();
                throw new IOException("the upload failed: " + new String(response, StandardCharsets.UTF_8));
            }
            if (System.nanoTime() - began > LIMIT.toNanos()) {
                throw new IOException("not within " + LIMIT.toMinutes() + " minutes: " + what + "; " + watch);
            }
            LockSupport.parkNanos(POLL.toNanos());
        }
    }

    /** Returns the number of bytes that the host has received since the upload started. */
    long received(Node node) throws IOException {
        return node.link().received() - Objects.requireNonNull(before.get(node)).received();
    }

    /**
     * Waits until the measured hosts have the content, and returns the measurements.
     *
     * @param mbits the rate of the links; 0 if they are unshaped
     */
    Figures finish(double mbits) throws IOException {
        double seconds = awaitHeld(measured);
        Node leader = measured.get(0);
        double sent = leader.link().sent()
                - Objects.requireNonNull(before.get(leader)).sent();
        Figures figures = new Figures().put("seconds", seconds);
        if (mbits > 0) {
            figures.put("x", seconds / payload.secondsAt(mbits));
        }
        double followers = measured.stream()
                .skip(1)
                .mapToDouble(this::cpuSeconds)
                .average()
                .orElseThrow();
        return figures.put("leader sent/size", sent / payload.size())
                .put("leader CPU s", cpuSeconds(leader))
                .put("follower CPU s", followers)
                .remark(status());
    }

    private double cpuSeconds(Node node) {
        return node.agent().cpuSeconds()
                - Objects.requireNonNull(before.get(node)).cpuSeconds();
    }

    /** The states that the host tables have shown so far. */
    String status() {
        return watch.toString();
    }

    @Override
    public void close() {
        watch.close();
    }
}
