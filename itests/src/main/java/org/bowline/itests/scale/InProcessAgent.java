package org.bowline.itests.scale;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.UnaryOperator;
import org.bowline.api.Actor;
import org.bowline.api.group.Group;
import org.bowline.api.identity.HostId;
import org.bowline.api.pairing.LinkView.Operation;
import org.bowline.api.pairing.Pairing;
import org.bowline.api.peers.Presence;
import org.bowline.api.transport.Transport;
import org.bowline.itests.AgentFiles;
import org.bowline.itests.Site;

/**
 * One of many agents in this JVM, without REST, Local UI and shell. It has a key, a folder and a port of its own, and
 * real TLS on loopback. All its threads are in one thread group, so that its CPU time can be measured.
 */
final class InProcessAgent implements AutoCloseable {
    static final Actor OPERATOR = new Actor("operator", "rest");

    private static final Duration READY = Duration.ofSeconds(60);
    private static final ThreadMXBean THREADS = ManagementFactory.getThreadMXBean();

    private final String name;
    private final ThreadGroup threads;
    private final ExecutorService calls;
    private final ComponentWiring wiring;

    /**
     * @param base gets {@code etc} and {@code data}
     * @param ip loopback address of its own
     * @param priority of its threads, which they hand on to those that they start
     * @param limits settings by PID, above what the agent would have
     * @param line put around its transport
     */
    InProcessAgent(
            List<ComponentDescriptor> components,
            Path base,
            String name,
            String ip,
            int priority,
            Map<String, Map<String, Object>> limits,
            UnaryOperator<Transport> line)
            throws IOException {
        this.name = name;
        threads = new ThreadGroup(name);
        calls = Executors.newSingleThreadExecutor(work -> {
            Thread thread = new Thread(threads, work, "calls-" + name);
            thread.setDaemon(true);
            thread.setPriority(priority);
            return thread;
        });
        new AgentFiles(name, ip, 5080, 5082, "", AgentFiles.secret(), "").write(base);
        wiring = new ComponentWiring(
                components,
                Map.of(
                        "bowline.base", base.toString(),
                        "bowline.etc", base.resolve("etc").toString(),
                        "bowline.data",
                                Files.createDirectories(base.resolve("data")).toString()));
        limits.forEach(wiring::with);
        wiring.around(Transport.class, line);
    }

    /** Starts it, and waits until it can be linked. */
    InProcessAgent start() throws IOException {
        call(() -> {
            wiring.start();
            return this;
        });
        Site.await(
                name + " is complete; what waits: " + wiring.unsatisfied(),
                READY,
                () -> wiring.find(Pairing.class).isPresent());
        return this;
    }

    String name() {
        return name;
    }

    HostId id() {
        return group().view().self();
    }

    Group group() {
        return service(Group.class);
    }

    Pairing pairing() {
        return service(Pairing.class);
    }

    Presence presence() {
        return service(Presence.class);
    }

    <T> T service(Class<T> type) {
        return wiring.find(type).orElseThrow();
    }

    /** Leads if it does not yet; the token it shows now. */
    String token() throws IOException {
        return call(() -> pairing().startLeading(OPERATOR))
                .token()
                .orElseThrow()
                .text();
    }

    /** Begins to link. */
    Operation link(String token) throws IOException {
        return call(() -> pairing().link(token, OPERATOR));
    }

    /** How the last link ended; waits for that. */
    Operation linked(Duration limit) throws IOException {
        Site.await(name + " ends its link", limit, () -> last().status().over());
        return last();
    }

    private Operation last() {
        return pairing().link().last().orElseThrow();
    }

    /** Runs something on a thread of this agent, so that threads which it starts belong to the agent. */
    <T> T call(Callable<T> work) throws IOException {
        try {
            return calls.submit(work).get();
        } catch (ExecutionException e) {
            if (e.getCause() instanceof IOException cause) {
                throw cause;
            }
            throw new IllegalStateException(name + " failed", e.getCause());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", e);
        }
    }

    /** How many threads it has. */
    int threadCount() {
        return threadList().length;
    }

    /** CPU time in ns that each thread it has now has used, by the thread's id. */
    Map<Long, Long> cpuTimes() {
        Map<Long, Long> times = new HashMap<>();
        for (Thread thread : threadList()) {
            times.put(thread.getId(), Math.max(0, THREADS.getThreadCpuTime(thread.getId())));
        }
        return times;
    }

    /** CPU seconds used since then; of a thread that ended in between, nothing is known. */
    double cpuSecondsSince(Map<Long, Long> before) {
        return cpuTimes().entrySet().stream()
                        .mapToLong(now -> now.getValue() - before.getOrDefault(now.getKey(), 0L))
                        .sum()
                / 1e9;
    }

    Thread[] threadList() {
        Thread[] found = new Thread[threads.activeCount() + 64];
        int count = threads.enumerate(found);
        return Arrays.copyOf(found, count);
    }

    @Override
    public void close() throws IOException {
        try {
            call(() -> {
                wiring.close();
                return this;
            });
        } finally {
            calls.shutdown();
        }
    }
}
