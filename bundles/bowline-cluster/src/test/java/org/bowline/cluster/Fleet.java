package org.bowline.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;
import static org.awaitility.Awaitility.await;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.bowline.api.RefusalType;
import org.bowline.api.RefusedException;
import org.bowline.api.cluster.ClusterView;
import org.bowline.api.cluster.NodeRole;
import org.bowline.api.identity.HostId;
import org.bowline.testkit.LoopbackNetwork;
import org.bowline.testkit.MemoryGroup;
import org.bowline.testkit.MemoryPresence;
import org.bowline.testkit.MemorySettings;

/** A group of linked hosts, with the first as the leader. */
final class Fleet implements Closeable {
    final TestCatalog catalog = new TestCatalog();
    final MemorySettings settings = new MemorySettings();
    final LoopbackNetwork network = new LoopbackNetwork();
    final MemoryGroup.World world = new MemoryGroup.World();
    final MemoryPresence.Board board = new MemoryPresence.Board();
    private final AtomicLong skipped = new AtomicLong();
    private volatile LongSupplier clock = System::nanoTime;
    private final List<TestAgent> agents = new ArrayList<>();

    Fleet(Path base, String... names) throws IOException {
        for (String name : names) {
            TestAgent agent = new TestAgent(this, name, base.resolve(name));
            agents.add(agent);
            if (agents.size() > 1) {
                agent.follow(agents.get(0));
            }
        }
    }

    TestAgent get(String name) {
        return agents.stream()
                .filter(agent -> agent.name().equals(name))
                .findFirst()
                .orElseThrow();
    }

    long nanos() {
        return clock.getAsLong() + skipped.get();
    }

    /** Stops the clock, so that only {@link #skip} advances it. */
    void freezeClock() {
        long now = System.nanoTime();
        clock = () -> now;
    }

    void skip(Duration time) {
        skipped.addAndGet(time.toNanos());
    }

    /**
     * Advances the clock repeatedly until the condition holds. One jump is not enough, because a host starts its timer
     * only when it notices a change.
     */
    void skipUntil(Duration time, BooleanSupplier condition) {
        await().until(() -> {
            boolean met = condition.getAsBoolean();
            if (!met) {
                skip(time);
            }
            return met;
        });
    }

    /** Builds a role map from space-separated host names, such as {@code "a b c", "d"}. */
    Map<HostId, NodeRole> roles(String leaders, String workers) {
        Map<HostId, NodeRole> roles = new HashMap<>();
        names(leaders).forEach(name -> roles.put(get(name).id(), NodeRole.CONTROL_PLANE));
        names(workers).forEach(name -> roles.put(get(name).id(), NodeRole.WORKER));
        return roles;
    }

    private static List<String> names(String text) {
        return text.isEmpty() ? List.of() : List.of(text.split(" "));
    }

    void awaitRunning(String leaders, String workers) {
        soon(() -> assertRunning(leaders, workers));
    }

    /** Asserts that every running host sees a running cluster with exactly these nodes. */
    void assertRunning(String leaders, String workers) {
        List<String> expected = new ArrayList<>(names(leaders));
        expected.addAll(names(workers));
        for (TestAgent agent : agents.stream().filter(TestAgent::isOn).toList()) {
            assertThat(agent.view().cluster()).as("cluster").isPresent();
            ClusterView.Details now = agent.view().cluster().orElseThrow();
            assertThat(now.nodes()).extracting(ClusterView.Node::name).containsExactlyInAnyOrderElementsOf(expected);
            assertThat(now.state()).isEqualTo(ClusterView.State.RUNNING);
        }
        assertThat(get(names(leaders).get(0)).group.view().voters())
                .containsExactlyInAnyOrderElementsOf(
                        names(leaders).stream().map(name -> get(name).id()).toList());
    }

    static void soon(org.awaitility.core.ThrowingRunnable assertion) {
        await().untilAsserted(assertion);
    }

    /** Asserts that the action is refused for the given reason. */
    static RefusedException refused(RefusalType expected, ThrowingCallable action) {
        RefusedException refused = catchThrowableOfType(RefusedException.class, action);
        assertThat(refused).as("refusal").isNotNull();
        assertThat(refused.refusal()).isEqualTo(expected);
        return refused;
    }

    @Override
    public void close() throws IOException {
        for (TestAgent agent : agents) {
            agent.close();
        }
    }
}
