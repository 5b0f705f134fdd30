package org.bowline.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.bowline.cluster.Fleet.soon;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.bowline.api.cluster.Cluster;
import org.bowline.api.cluster.Cluster.Stage;
import org.bowline.api.cluster.ClusterChange;
import org.bowline.api.cluster.ClusterView;
import org.bowline.api.cluster.NodeRole;
import org.bowline.api.group.Group;
import org.bowline.api.group.Takeover;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Kills the acting agent after each log entry of a change. The change must complete whether or not that agent restarts,
 * and even if another host is unreachable.
 */
class KilledAtEachStepTest {
    private static final int MAX_STEPS = 40; // more than any change needs
    private static final Duration LONG = Group.LEADER_LOST_TIMEOUT.plusSeconds(1);

    @TempDir
    private Path base;

    /** One phase of a scenario. */
    private interface Phase {
        void in(Fleet fleet) throws IOException;
    }

    private enum Scenario {
        CREATE(
                "a",
                "c",
                fleet -> {},
                KilledAtEachStepTest::create,
                fleet -> fleet.assertRunning("a b c", "d"),
                KilledAtEachStepTest::replaceOrDelete),
        ADD(
                "a",
                "c",
                KilledAtEachStepTest::cluster,
                fleet -> {
                    TestAgent b = fleet.get("b");
                    b.change(new ClusterChange.Add(Map.of(fleet.get("e").id(), NodeRole.WORKER)));
                },
                fleet -> fleet.assertRunning("a b c", "d e"),
                fleet -> fleet.awaitRunning("a b c", "d e")),
        REMOVE(
                "a",
                "d",
                KilledAtEachStepTest::cluster,
                fleet -> fleet.get("b")
                        .change(new ClusterChange.Remove(fleet.get("c").id())),
                fleet -> fleet.assertRunning("a b", "d"),
                fleet -> fleet.awaitRunning("a b", "d")),
        /** The acting host leaves the cluster, and its successor is killed. */
        REPLACE(
                "b",
                "d",
                KilledAtEachStepTest::cluster,
                fleet -> {
                    TestAgent c = fleet.get("c");
                    c.change(new ClusterChange.Replace(
                            fleet.get("a").id(), fleet.get("e").id()));
                },
                fleet -> fleet.assertRunning("b c e", "d"),
                fleet -> fleet.awaitRunning("b c e", "d")),
        DELETE(
                "a",
                "d",
                KilledAtEachStepTest::cluster,
                fleet -> fleet.get("a").change(new ClusterChange.Delete()),
                KilledAtEachStepTest::assertFree,
                KilledAtEachStepTest::awaitDeleted);

        private final String killed;
        private final String unreachable;
        private final Phase before;
        private final Phase given;
        private final Phase end;
        private final Phase endWithout;

        /**
         * @param killed the name of the host whose agent is killed
         * @param unreachable the name of another host that may be unreachable throughout
         * @param end asserts the final state
         * @param endWithout performs the manual recovery steps needed if the killed agent never restarts
         */
        Scenario(String killed, String unreachable, Phase before, Phase given, Phase end, Phase endWithout) {
            this.killed = killed;
            this.unreachable = unreachable;
            this.before = before;
            this.given = given;
            this.end = end;
            this.endWithout = endWithout;
        }
    }

    private static void create(Fleet fleet) throws IOException {
        fleet.get("a").create(fleet.roles("a b c", "d"));
    }

    private static void cluster(Fleet fleet) throws IOException {
        create(fleet);
        fleet.awaitRunning("a b c", "d");
    }

    private static void assertFree(Fleet fleet) {
        TestAgent a = fleet.get("a");
        assertThat(a.view().cluster()).isEmpty();
        assertThat(a.view().hosts()).allMatch(host -> host.unfit().isEmpty());
        assertThat(a.group.view().voters()).isEqualTo(Set.of(a.id()));
        assertThat(Stream.of("a", "b", "c", "d").map(fleet::get)).allMatch(host -> host.driver.running.isEmpty());
    }

    private static void awaitDeleted(Fleet fleet) {
        fleet.skipUntil(LONG, () -> fleet.get("b").view().cluster().isEmpty());
        soon(() ->
                assertThat(Stream.of("b", "c", "d").map(fleet::get)).allMatch(host -> host.driver.running.isEmpty()));
    }

    /** Replaces the first node, or deletes the cluster if no other node had started. */
    private static void replaceOrDelete(Fleet fleet) throws IOException {
        TestAgent b = fleet.get("b");
        ClusterChange replace =
                new ClusterChange.Replace(fleet.get("a").id(), fleet.get("e").id());
        fleet.skipUntil(LONG, () -> isAllowed(b, replace) || firstWasUp(fleet));
        if (isAllowed(b, replace)) {
            b.change(replace);
            fleet.awaitRunning("b c e", "d");
        } else {
            b.change(new ClusterChange.Delete());
            awaitDeleted(fleet);
        }
    }

    private static boolean isAllowed(TestAgent agent, ClusterChange change) {
        try {
            return agent.clusters().plan(change).missing().isEmpty();
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }

    private static boolean firstWasUp(Fleet fleet) {
        return fleet.get("b")
                .group
                .slice(Cluster.SLICE, Cluster.class)
                .get(Cluster.KEY)
                .flatMap(entry -> entry.value().node(fleet.get("a").id()))
                .filter(node -> node.stage() == Stage.JOINED)
                .isPresent();
    }

    @ParameterizedTest
    @EnumSource
    void aChangeCompletesWhenTheAgentRestarts(Scenario change) throws IOException {
        atEachStep(change, change.given, change.end, fleet -> {
            fleet.get(change.killed).start();
            soon(() -> change.end.in(fleet));
        });
    }

    @ParameterizedTest
    @EnumSource
    void aChangeCompletesWithoutTheKilledAgent(Scenario change) throws IOException {
        atEachStep(change, change.given, change.end, fleet -> {
            takeOverFrom(fleet.get(change.killed), fleet);
            change.endWithout.in(fleet);
        });
    }

    /** Performs a takeover, as an operator would after losing the only voter. */
    private static void takeOverFrom(TestAgent lost, Fleet fleet) throws IOException {
        if (lost.group.view().voters().equals(Set.of(lost.id()))) {
            TestAgent successor = fleet.get("b");
            successor.group.loseLeader(Optional.of(Group.LEADER_LOST_TIMEOUT));
            Takeover takeover = successor.group.takeOver(TestAgent.ADMIN);
            for (String name : Set.of("c", "d", "e")) {
                fleet.get(name).group.loseLeader(Optional.of(Group.LEADER_LOST_TIMEOUT));
                fleet.get(name).group.onTakeover(takeover, successor.id());
            }
        }
    }

    @ParameterizedTest
    @EnumSource
    void aChangeCompletesWhileAnotherHostIsUnreachable(Scenario change) throws IOException {
        atEachStep(
                change,
                fleet -> {
                    change.given.in(fleet);
                    fleet.get(change.unreachable).stop();
                },
                fleet -> assertOthersRun(change, fleet),
                fleet -> {
                    fleet.get(change.killed).start();
                    soon(() -> assertOthersRun(change, fleet));
                    fleet.get(change.unreachable).start();
                    soon(() -> change.end.in(fleet));
                });
    }

    /** Asserts that all nodes except the unreachable one are running. */
    private static void assertOthersRun(Scenario change, Fleet fleet) {
        assertThat(fleet.get(change.killed).view().cluster().stream())
                .flatMap(ClusterView.Details::nodes)
                .filteredOn(node -> !node.name().equals(change.unreachable))
                .allMatch(node -> node.state() == ClusterView.NodeState.RUNNING);
    }

    /**
     * @param end asserts that the change has no steps left
     * @param after runs after the agent has been killed
     */
    private void atEachStep(Scenario change, Phase given, Phase end, Phase after) throws IOException {
        boolean more = true;
        for (int step = 1; more; step++) {
            assertThat(step).as("steps of one change").isLessThan(MAX_STEPS);
            Path folder = base.resolve("step" + step);
            try (Fleet fleet = new Fleet(folder, "a", "b", "c", "d", "e")) {
                change.before.in(fleet);
                TestAgent victim = fleet.get(change.killed);
                long target = victim.group.view().revision() + step;
                given.in(fleet);
                await().untilAsserted(() -> {
                    if (victim.group.view().revision() < target) {
                        end.in(fleet); // the change has no more steps
                    }
                });
                more = victim.group.view().revision() >= target;
                victim.stop();
                after.in(fleet);
            }
        }
    }
}
