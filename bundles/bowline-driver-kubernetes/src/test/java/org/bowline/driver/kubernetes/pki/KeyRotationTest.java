package org.bowline.driver.kubernetes.pki;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;
import static org.bowline.driver.kubernetes.model.TestNodes.FIRST;
import static org.bowline.driver.kubernetes.model.TestNodes.SECOND;
import static org.bowline.driver.kubernetes.model.TestNodes.THIRD;
import static org.bowline.driver.kubernetes.model.TestNodes.WORKER;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.bowline.api.cluster.Assignment.Peer;
import org.bowline.driver.kubernetes.controller.Attempts;
import org.bowline.driver.kubernetes.model.EtcdState;
import org.bowline.driver.kubernetes.model.KeyReport;
import org.bowline.driver.kubernetes.model.KeyState;
import org.bowline.driver.kubernetes.model.NodePaths;
import org.bowline.driver.kubernetes.model.NodeSpec;
import org.bowline.driver.kubernetes.model.NotReadyException;
import org.bowline.driver.kubernetes.model.TestCluster;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the rotations of four nodes in simulated time. Their daemons need two rounds to restart. */
class KeyRotationTest {
    private static final Duration ROUND = Duration.ofSeconds(10);
    private static final int MAX_ROUNDS = 300;

    private final TestCluster cluster = new TestCluster();
    private final Map<Peer, Agent> agents = new LinkedHashMap<>();
    private final KeyRing original = KeyRing.create(cluster.spec(FIRST).secretHash());
    private String cleanupError = "";
    private long now;

    KeyRotationTest() throws IOException {}

    private final class Agent implements KeyRotation.Credentials {
        final Peer node;
        final KeyRingFile file;
        KeyRotation rotation;
        KeyState.Ids applied = original.state().ids();
        String secret = "";
        int restartRounds;
        int restarts;
        boolean broken;

        Agent(Peer node, Path directory) {
            this.node = node;
            file = new KeyRingFile(new NodePaths(directory));
            restart();
        }

        void restart() {
            cluster.reports(node).withdraw();
            rotation = new KeyRotation(file, this, cluster.reports(node), () -> now);
        }

        void round() throws IOException {
            cluster.secret = secret;
            NodeSpec spec = cluster.spec(node);
            rotation.prepare(spec);
            rotation.observe(spec, restartRounds == 0 && !broken, cluster.lost);
            restartRounds = Math.max(0, restartRounds - 1);
            if (spec.isControlPlane()) {
                new Attempts()
                        .run(
                                "clean",
                                () -> rotation.cleanIfDue(ring -> {
                                    if (!cleanupError.isEmpty()) {
                                        throw new NotReadyException(cleanupError);
                                    }
                                }));
            }
        }

        @Override
        public KeyRing fetch(Peer source) throws IOException {
            return agents.get(source).file.require();
        }

        @Override
        public KeyState.Ids applied() {
            return applied;
        }

        @Override
        public void update(NodeSpec spec) {}

        @Override
        public void replace(NodeSpec spec, Peer coordinator) throws IOException {
            KeyState.Ids next =
                    fetch(spec.isControlPlane() ? node : coordinator).state().ids();
            if (spec.isControlPlane() || !next.forKubelet().equals(applied.forKubelet())) {
                restartRounds = 2;
                restarts++;
            }
            applied = next;
        }
    }

    @BeforeEach
    void start(@TempDir Path directory) throws IOException {
        for (Peer node : cluster.nodes) {
            agents.put(node, new Agent(node, directory.resolve(node.name())));
            if (!node.equals(WORKER)) {
                agents.get(node).file.offer(original);
            }
        }
        rounds(3);
    }

    private List<Agent> running() {
        return agents.values().stream()
                .filter(agent -> cluster.reports(SECOND).snapshot().isReachable(agent.node)
                        && !cluster.lost.contains(agent.node))
                .toList();
    }

    private void rounds(int count) throws IOException {
        for (int i = 0; i < count; i++) {
            now += ROUND.toNanos();
            for (Agent agent : running()) {
                agent.round();
            }
        }
    }

    private void changeSecret(String secret) {
        agents.values().forEach(agent -> agent.secret = secret);
    }

    private void powerOn(Peer node) {
        cluster.lost.remove(node);
        cluster.restartAgent(node);
        agents.get(node).restart();
    }

    private void complete(Runnable afterEachRound) throws IOException {
        for (int i = 0; i < MAX_ROUNDS; i++) {
            rounds(1);
            if (running().stream().allMatch(agent -> agent.rotation.progress().isEmpty())) {
                KeyState.Ids ids = running().get(0).applied;
                assertThat(running()).extracting(agent -> agent.applied).containsOnly(ids);
                assertThat(ids.current()).isNotEqualTo(original.current().id());
                assertThat(ids.other()).isEmpty();
                return;
            }
            afterEachRound.run();
        }
        fail("The rotation has stalled: " + running().get(0).rotation.progress());
    }

    private void assertNoDisruption() {
        assertThat(running()).filteredOn(agent -> agent.restartRounds > 0).hasSizeLessThan(2);
        for (Agent agent : running()) {
            assertThat(running()).allMatch(other -> other.applied.worksWith(agent.applied));
        }
    }

    @Test
    void nothingHappensWhileTheSecretStays() throws IOException {
        rounds(20);

        assertThat(running())
                .allMatch(agent ->
                        agent.restarts == 0 && agent.rotation.progress().isEmpty() && !agent.rotation.isCleanupDue());
    }

    @Test
    void theNodesRestartOneAtATimeAndAlwaysAcceptEachOther() throws IOException {
        changeSecret("new");

        complete(this::assertNoDisruption);

        assertThat(running()).extracting(agent -> agent.restarts).containsExactly(4, 4, 4, 2);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void agentsCanBeKilledAtAnyTime(int seed) throws IOException {
        Random random = new Random(seed);
        changeSecret("new");

        complete(() -> {
            assertNoDisruption();
            if (random.nextInt(3) == 0) {
                running().get(random.nextInt(agents.size())).restart();
            }
        });
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 2, 25, 60})
    void aCoordinatorThatWasOffCatchesUp(int roundsBefore) throws IOException {
        changeSecret("new");
        rounds(roundsBefore);
        cluster.powerOff(FIRST);
        complete(this::assertNoDisruption);
        String current = agents.get(SECOND).applied.current();

        powerOn(FIRST);
        complete(() -> {});

        assertThat(agents.get(FIRST).applied.current()).isEqualTo(current);
    }

    @Test
    void aBrokenWorkerOnlyDelaysTheRotation() throws IOException {
        agents.get(WORKER).broken = true;
        changeSecret("new");

        complete(() -> {});

        assertThat(running())
                .allMatch(agent -> !agent.applied.worksWith(original.state().ids()));
        assertThat(running()).allMatch(agent -> agent.rotation.progress().isEmpty());
    }

    @Test
    void itDoesNotCompleteWhileAnApiServerWithoutAnAgentMayAcceptTheOldKeys() throws IOException {
        changeSecret("new");
        rounds(55);
        cluster.stopAgent(THIRD);

        rounds(100);

        assertThat(agents.get(WORKER).applied.other()).isEmpty();
        assertThat(agents.get(FIRST).rotation.progress().orElseThrow()).contains("Step 4", "d, which is unreachable");
        powerOn(THIRD);
        complete(() -> {});
    }

    @Test
    void anOverdueNodeThatReturnsGetsItsTurnIfEtcdNeedsIt() throws IOException {
        changeSecret("new");
        rounds(2);
        agents.get(FIRST).broken = true;
        cluster.stopAgent(THIRD);
        rounds(80);

        powerOn(THIRD);

        complete(() -> {});
    }

    @Test
    void itWaitsWithAReasonWhileMostControlPlaneNodesAreOff() throws IOException {
        cluster.powerOff(SECOND);
        cluster.powerOff(THIRD);
        changeSecret("new");

        rounds(50);

        assertThat(agents.get(FIRST).file.require().version()).isZero();
        assertThat(agents.get(WORKER).rotation.progress().orElseThrow())
                .contains("b, which is unreachable")
                .doesNotContain("remove");
    }

    @Test
    void itSuggestsRemovingABrokenNodeOnlyIfThatIsOverdueAndEtcdHasAQuorum() throws IOException {
        cluster.report(FIRST, EtcdState.FOLLOWER);
        for (Peer node : List.of(SECOND, THIRD)) {
            agents.get(node).broken = true;
            cluster.report(node, EtcdState.FOLLOWER, "kube-apiserver");
        }
        changeSecret("new");
        rounds(12);
        assertThat(agents.get(FIRST).rotation.progress().orElseThrow()).endsWith("waiting for b");

        rounds(80);

        assertThat(agents.get(FIRST).rotation.progress().orElseThrow()).contains("waiting for b", "remove the node");

        cluster.report(FIRST, EtcdState.NO_QUORUM);
        rounds(1);

        assertThat(agents.get(FIRST).rotation.progress().orElseThrow()).endsWith("Repair it");
    }

    @Test
    void aFailingCleanupIsReportedAndDoesNotHoldUpTheNextRotation() throws IOException {
        cleanupError = "a webhook is down";
        changeSecret("new");
        rounds(100);
        assertThat(agents.get(FIRST).rotation.progress().orElseThrow()).contains(cleanupError);

        changeSecret("newer");
        rounds(100);

        assertThat(agents.get(FIRST).file.require().retired()).hasSize(2);
    }

    @Test
    void aTheftDuringARotationAlsoReplacesTheNewKeys() throws IOException {
        changeSecret("new");
        rounds(10);
        KeyState.Ids stolen = agents.get(FIRST).applied;

        changeSecret("newer");
        complete(this::assertNoDisruption);

        assertThat(agents.get(FIRST).applied.current()).isNotIn(stolen.current(), stolen.other());
    }

    @Test
    void aTakeoverThatBringsBackTheOldSecretDoesNotBringBackTheOldKeys() throws IOException {
        changeSecret("new");
        complete(this::assertNoDisruption);

        changeSecret("");

        complete(() -> assertThat(running())
                .noneMatch(agent -> agent.applied.worksWith(original.state().ids())));
    }

    @Test
    void aNodeThatDoesNotKnowOfTheTheftDoesNotGetTheNewKeys() throws IOException {
        changeSecret("new");
        agents.get(THIRD).secret = "";

        rounds(60);

        assertThat(agents.get(FIRST).file.require().version()).isPositive();
        assertThat(agents.get(THIRD).file.require().version()).isZero();
    }

    @Test
    void itDoesNotCountAsFinishedWhileOnlyLeavingNodesHaveTheKeys() throws IOException {
        List.of(FIRST, SECOND, THIRD).forEach(node -> cluster.leaving.add(node.host()));
        changeSecret("new");

        rounds(3);

        assertThat(agents.get(FIRST).rotation.progress())
                .hasValueSatisfying(progress -> assertThat(progress).contains("op:cancel"));
    }

    @Test
    void aWorkerCannotCoordinate() throws IOException {
        KeyState forged = original.finalFor("forged").state();
        cluster.reports(WORKER)
                .publish(new KeyReport(original.secretHash(), forged, forged.ids(), true, true, "a", ""));

        agents.get(FIRST).round();

        assertThat(agents.get(FIRST).restarts).isZero();
    }
}
