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
 * One of many agents in this JVM. It has no REST API, Local UI or shell, but it has its own key, directory and port,
 * and uses real TLS on loopback. All its threads are in one thread group, so that its CPU time can be measured.
 */
public final class InProcessAgent implements AutoCloseable {
    static final Actor OPERATOR = new Actor("operator", "rest");

    private static final Duration READY = Duration.ofSeconds(60);
    private static final ThreadMXBean THREADS = ManagementFactory.getThreadMXBean();

    private final String name;
    private final ThreadGroup threads;
    private final ExecutorService calls;
    private final ComponentWiring wiring;

    /**
     * @param base the base directory, for {@code etc} and {@code data}
     * @param ip the agent's own loopback address
     * @param priority the priority of its threads, which child threads inherit
     * @param limits configuration overrides by PID
     * @param line the wrapper for its transport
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

    /** Starts the agent, and waits until it can be linked. */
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

    public String name() {
        return name;
    }

    HostId id() {
        return group().view().self();
    }

    public Group group() {
        return service(Group.class);
    }

    public Pairing pairing() {
        return service(Pairing.class);
    }

    Presence presence() {
        return service(Presence.class);
    }

    <T> T service(Class<T> type) {
        return wiring.find(type).orElseThrow();
    }

    /** Makes the agent a leader if necessary, and returns its current token. */
    public String token() throws IOException {
        return call(() -> pairing().startLeading(OPERATOR))
                .token()
                .orElseThrow()
                .text();
    }

    /** Starts linking without waiting for the result. */
    public Operation link(String token) throws IOException {
        return call(() -> pairing().link(token, OPERATOR));
    }

    /** Waits for the last link attempt to finish, and returns its result. */
    public Operation linked(Duration limit) throws IOException {
        Site.await(name + " finishes linking", limit, () -> last().status().finished());
        return last();
    }

    private Operation last() {
        return pairing().link().last().orElseThrow();
    }

    /** Runs a task on one of the agent's threads, so that any threads it starts belong to the agent. */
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

    /** The number of live threads. */
    public int threadCount() {
        return threadList().length;
    }

    /** The CPU time of each live thread in nanoseconds, keyed by thread ID. */
    Map<Long, Long> cpuTimes() {
        Map<Long, Long> times = new HashMap<>();
        for (Thread thread : threadList()) {
            times.put(thread.threadId(), Math.max(0, THREADS.getThreadCpuTime(thread.threadId())));
        }
        return times;
    }

    /** The CPU seconds used since the given sample. Threads that have exited since then are not counted. */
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
