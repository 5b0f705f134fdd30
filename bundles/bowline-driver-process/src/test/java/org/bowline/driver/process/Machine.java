package org.bowline.driver.process;

import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.bowline.api.cluster.Assignment;
import org.bowline.api.cluster.RoleState;
import org.bowline.base.supervisor.SupervisionPolicy;
import org.bowline.driver.process.provider.Archive;
import org.bowline.driver.process.provider.Nodes;
import org.bowline.testkit.AwaitDefaults;
import org.bowline.testkit.MemoryContentStore;
import org.bowline.testkit.TestHost;

/** A host whose agent can be replaced while its processes keep running. Uses short intervals to speed up tests. */
final class Machine implements AutoCloseable {
    static final Duration TIMEOUT = AwaitDefaults.LIMIT;
    static final long LOG = 20_000; // bytes

    /**
     * A role that becomes healthy only when the test calls {@link #allow}. The call must be repeated after each
     * restart.
     */
    static final String GATED = """
            prepare: rm -f good
            start: echo $$ >pid; exec sleep 1000
            health: test -e good
            """;

    final Path folder;
    final MemoryContentStore store = new MemoryContentStore();
    ProcessDriver driver;

    Machine(Path data) throws IOException {
        folder = data.resolve("process");
        driver = agent(data);
    }

    private ProcessDriver agent(Path data) throws IOException {
        ProcessDriver next = new ProcessDriver(
                TestHost.linkable("edge", data),
                store,
                new SupervisionPolicy(
                        Duration.ofMillis(10),
                        Duration.ofMillis(20),
                        Duration.ofMillis(300),
                        Duration.ofSeconds(20),
                        LOG));
        return next;
    }

    /** Simulates an agent update, leaving the process running. */
    void replaceAgent() throws IOException {
        nextAgent(false);
    }

    /** Shuts down the agent and starts a new one. */
    void restartAgent() throws IOException {
        nextAgent(true);
    }

    private void nextAgent(boolean stopped) throws IOException {
        driver.close(stopped);
        driver = agent(folder.getParent());
    }

    /** Returns the first node's assignment for a provider with the given {@code every-node} section. */
    Assignment of(String everyNode) {
        return of("every-node", everyNode);
    }

    /** Returns the first node's assignment for a provider that defines only the given role. */
    Assignment of(String role, String section) {
        return provider("name: x\nversion: 1\n" + role + ":\n" + section.indent(2));
    }

    /** Returns the first node's assignment for the given provider version and {@code every-node} section. */
    Assignment version(int version, String everyNode) {
        return provider("name: x\nversion: " + version + "\nevery-node:\n" + everyNode.indent(2));
    }

    /** Returns the first node's assignment for the given provider.yaml. */
    Assignment provider(String manifest) {
        return Nodes.assign(Optional.of(store.put(Archive.of(manifest).bytes())), Nodes.A);
    }

    /** Reconciles until the role reaches the given state. */
    RoleState reach(Assignment assignment, RoleState.State state) {
        return await().atMost(TIMEOUT)
                .pollInterval(Duration.ofMillis(10))
                .until(() -> driver.reconcile(assignment), now -> now.state() == state);
    }

    RoleState running(Assignment assignment) {
        return reach(assignment, RoleState.State.RUNNING);
    }

    RoleState failed(Assignment assignment) {
        return reach(assignment, RoleState.State.FAILED);
    }

    /** Makes a {@link #GATED} process healthy and returns its PID. */
    long allow(Assignment assignment) throws IOException {
        driver.reconcile(assignment);
        long process = process("pid");
        Files.createFile(file("good"));
        running(assignment);
        return process;
    }

    /** Returns the path of a file in the node's data directory. */
    Path file(String name) {
        return folder.resolve("nodes/c1").resolve(name);
    }

    /** Waits for a process to write its PID to the file, and returns the PID. */
    long process(String file) {
        return await().atMost(TIMEOUT)
                .pollInterval(Duration.ofMillis(10))
                .until(() -> number(file), Optional::isPresent)
                .orElseThrow();
    }

    /** Waits until the file contains the PID of a new, running process. */
    void awaitOther(String file, long before) {
        await().atMost(TIMEOUT)
                .pollInterval(Duration.ofMillis(10))
                .until(() ->
                        number(file).filter(now -> now != before && runs(now)).isPresent());
    }

    private Optional<Long> number(String file) throws IOException {
        List<String> lines = Files.exists(file(file)) ? Files.readAllLines(file(file)) : List.<String>of();
        return lines.stream().filter(line -> !line.isBlank()).findFirst().map(Long::valueOf);
    }

    static void awaitEnd(long process) {
        await().atMost(TIMEOUT).until(() -> !runs(process));
    }

    /** Kills the process from outside the agent, as an operator would. */
    static void kill(long process) {
        ProcessHandle.of(process).ifPresent(ProcessHandle::destroyForcibly);
    }

    /** Whether the process is running. Reads /proc, because Java reports a zombie process as alive. */
    static boolean runs(long process) {
        try {
            return !Files.readString(Path.of("/proc", process + "", "stat")).matches("(?s).*\\) [ZX] .*");
        } catch (IOException e) {
            return false; // the process no longer exists
        }
    }

    @Override
    public void close() throws IOException {
        driver.stop(true);
    }
}
