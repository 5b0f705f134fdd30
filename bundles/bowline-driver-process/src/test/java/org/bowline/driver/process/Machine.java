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
import org.bowline.driver.process.provider.Archive;
import org.bowline.driver.process.provider.Nodes;
import org.bowline.driver.process.run.SupervisionPolicy;
import org.bowline.testkit.AwaitDefaults;
import org.bowline.testkit.MemoryContentStore;
import org.bowline.testkit.TestHost;

/** A host on which agents come and go, and processes stay. Its clocks run fast. */
final class Machine implements AutoCloseable {
    static final Duration SOON = AwaitDefaults.LIMIT;
    static final long LOG = 20_000; // bytes

    /** Runs only once the test says so, and not again after a new start: {@link #allow}. */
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
        next.images = List.of(new OneImage());
        return next;
    }

    /** Another agent is there, as after an update: what runs is none of its business. */
    void replaceAgent() throws IOException {
        nextAgent(false);
    }

    /** That agent is stopped, and the next one started. */
    void restartAgent() throws IOException {
        nextAgent(true);
    }

    private void nextAgent(boolean stopped) throws IOException {
        driver.close(stopped);
        driver = agent(folder.getParent());
    }

    /** What the first node runs if every node does that. */
    Assignment of(String everyNode) {
        return of("every-node", everyNode);
    }

    /** The same if that is for nodes of one role. */
    Assignment of(String role, String does) {
        return provider("name: x\nversion: 1\n" + role + ":\n" + does.indent(2));
    }

    /** The same for another version of the provider. */
    Assignment version(int version, String everyNode) {
        return provider("name: x\nversion: " + version + "\nevery-node:\n" + everyNode.indent(2));
    }

    /** What the first node runs for that provider.yaml. */
    Assignment provider(String manifest) {
        return Nodes.assign(Optional.of(store.put(Archive.of(manifest).bytes())), Nodes.A);
    }

    /** Reconciles until it is so. */
    RoleState reach(Assignment wanted, RoleState.State state) {
        return await().atMost(SOON)
                .pollInterval(Duration.ofMillis(10))
                .until(() -> driver.reconcile(wanted), now -> now.state() == state);
    }

    RoleState running(Assignment wanted) {
        return reach(wanted, RoleState.State.RUNNING);
    }

    RoleState failed(Assignment wanted) {
        return reach(wanted, RoleState.State.FAILED);
    }

    /** Has it run well from now on; its number. */
    long allow(Assignment wanted) throws IOException {
        driver.reconcile(wanted);
        long process = process("pid");
        Files.createFile(file("good"));
        running(wanted);
        return process;
    }

    /** A file that the process writes. */
    Path file(String name) {
        return folder.resolve("nodes/c1").resolve(name);
    }

    /** The number that a process has written there, once it has. */
    long process(String file) {
        return await().atMost(SOON)
                .pollInterval(Duration.ofMillis(10))
                .until(() -> number(file), Optional::isPresent)
                .orElseThrow();
    }

    /** Waits until another process has written its number there, and runs. */
    void awaitOther(String file, long before) {
        await().atMost(SOON)
                .pollInterval(Duration.ofMillis(10))
                .until(() ->
                        number(file).filter(now -> now != before && runs(now)).isPresent());
    }

    private Optional<Long> number(String file) throws IOException {
        List<String> lines = Files.exists(file(file)) ? Files.readAllLines(file(file)) : List.<String>of();
        return lines.stream().filter(line -> !line.isBlank()).findFirst().map(Long::valueOf);
    }

    static void awaitEnd(long process) {
        await().atMost(SOON).until(() -> !runs(process));
    }

    /** Kills it, as an operator would. */
    static void kill(long process) {
        ProcessHandle.of(process).ifPresent(ProcessHandle::destroyForcibly);
    }

    /** One that is dead and not buried by whoever has to counts as alive for Java. */
    static boolean runs(long process) {
        try {
            return !Files.readString(Path.of("/proc", process + "", "stat")).matches("(?s).*\\) [ZX] .*");
        } catch (IOException e) {
            return false; // it is gone
        }
    }

    @Override
    public void close() throws IOException {
        driver.stop(true);
    }
}
