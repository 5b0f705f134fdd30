package org.bowline.driver.kubernetes.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bowline.driver.kubernetes.model.TestNodes.FIRST;
import static org.bowline.driver.kubernetes.model.TestNodes.SECOND;
import static org.bowline.driver.kubernetes.model.TestNodes.THIRD;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.bowline.api.audit.AuditEvent;
import org.bowline.api.cluster.Assignment.Peer;
import org.bowline.driver.kubernetes.model.EtcdState;
import org.bowline.driver.kubernetes.model.FlagReport;
import org.bowline.driver.kubernetes.model.NodePaths;
import org.bowline.driver.kubernetes.model.TestCluster;
import org.bowline.testkit.MemoryAudit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class FlagRolloutTest {
    private static final List<String> NEW = List.of("--max-pods=200");
    private static final int DATABASE_BYTES = 8192;

    private final TestCluster cluster = new TestCluster();
    private final MemoryAudit audit = new MemoryAudit(FIRST.host());
    private final Map<Peer, FlagRollout> rollouts = new HashMap<>();
    private Optional<String> rejection = Optional.empty();
    private Set<String> held = Set.of();
    private long now;

    @TempDir
    private Path root;

    FlagRolloutTest() throws IOException {}

    @BeforeEach
    void startWithoutFlags() throws IOException {
        for (Peer node : cluster.nodes) {
            Files.createDirectories(database(node).getParent());
            Files.write(database(node), new byte[DATABASE_BYTES]);
            restartAgent(node);
        }
        allWorkAfter(Duration.ZERO);
        desire("kubelet-flags", NEW.get(0));
    }

    private Path database(Peer node) {
        return new NodePaths(root.resolve(node.name())).etcd().resolve("member/snap/db");
    }

    private void restartAgent(Peer node) throws IOException {
        NodePaths paths = new NodePaths(root.resolve(node.name()));
        Files.createDirectories(paths.node());
        rollouts.put(node, new FlagRollout(paths, cluster.reports(node), new Repairs(audit, () -> now), () -> now));
    }

    private void round(Peer node, Optional<String> problem, boolean crashing) throws IOException {
        rollouts.get(node).advance(cluster.spec(node), flags -> rejection);
        rollouts.get(node).observe(cluster.spec(node), problem, crashing, component -> !held.contains(component));
    }

    /** Changes a parameter, which the other control-plane nodes notice before the first one does. */
    private void desire(String parameter, String value) throws IOException {
        cluster.parameters.put(parameter, value);
        for (Peer node : List.of(SECOND, THIRD)) {
            cluster.reports(node)
                    .publish(new FlagReport(
                            cluster.spec(node).config().flags().fingerprint(), FlagReport.Stage.WAITING, ""));
        }
    }

    private void allWorkAfter(Duration delay) throws IOException {
        now += delay.toNanos();
        for (int repetition = 0; repetition < 2; repetition++) {
            for (Peer node : cluster.nodes) {
                round(node, Optional.empty(), false);
            }
        }
    }

    private List<Peer> withNewFlags() {
        return cluster.nodes.stream()
                .filter(node -> rollouts.get(node).current().of("kubelet").equals(NEW))
                .toList();
    }

    @Test
    void aNodeTriesTheFlagsOnceTheNodeBeforeItHasWorkedWithThem() throws IOException {
        allWorkAfter(Duration.ZERO);
        assertThat(withNewFlags()).containsExactly(FIRST);
        assertThat(rollouts.get(SECOND).pending().orElseThrow()).contains("waiting for the node a");

        allWorkAfter(FlagRollout.STABLE);
        assertThat(withNewFlags()).containsExactly(FIRST, SECOND);
        assertThat(rollouts.get(FIRST).pending()).isEmpty();

        restartAgent(FIRST);
        restartAgent(SECOND);
        assertThat(withNewFlags()).containsExactly(FIRST);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void flagsThatBreakTheFirstNodeAreRevertedAndReachNoOther(boolean crashing) throws IOException {
        round(FIRST, Optional.of("broken"), crashing);
        now += FlagRollout.CRASHING.toNanos() - 1;
        round(FIRST, Optional.of("broken"), crashing);
        assertThat(withNewFlags()).containsExactly(FIRST);

        now += crashing ? 1 : FlagRollout.TIMEOUT.toNanos();
        round(FIRST, Optional.of("broken"), crashing);
        restartAgent(FIRST);
        allWorkAfter(FlagRollout.TIMEOUT);

        assertThat(withNewFlags()).isEmpty();
        assertThat(rollouts.get(FIRST).reversion().orElseThrow()).endsWith("broken");
        assertThat(rollouts.get(SECOND).pending()).isEmpty();
        assertThat(audit.events()).singleElement().returns("kubernetes.repair", AuditEvent::action);

        desire("kubelet-flags", "");
        allWorkAfter(Duration.ZERO);
        assertThat(rollouts.get(FIRST).reversion()).isEmpty();
    }

    @Test
    void aFlagThatTheProgramRejectsRestartsNothing() throws IOException {
        rejection = Optional.of("unknown flag");

        round(FIRST, Optional.empty(), false);

        assertThat(withNewFlags()).isEmpty();
        assertThat(rollouts.get(FIRST).reversion()).contains("unknown flag");
    }

    @Test
    void noTrialRisksTheQuorum() throws IOException {
        desire("etcd-flags", "--log-level=warn");
        cluster.powerOff(THIRD);

        round(FIRST, Optional.empty(), false);

        assertThat(withNewFlags()).isEmpty();
        assertThat(rollouts.get(FIRST).pending().orElseThrow()).contains("quorum");
    }

    @Test
    void aBrokenNodeDropsRemovedFlagsWithoutWaitingForAQuorum() throws IOException {
        allWorkAfter(Duration.ZERO);
        allWorkAfter(FlagRollout.STABLE);
        cluster.powerOff(THIRD);
        cluster.report(FIRST, EtcdState.UNKNOWN, "kubelet");
        round(FIRST, Optional.of("broken"), true);
        now += FlagRollout.CRASHING.toNanos();

        cluster.parameters.remove("kubelet-flags");
        round(FIRST, Optional.of("broken"), true);

        assertThat(withNewFlags()).doesNotContain(FIRST);
    }

    @Test
    void aLargerQuotaIsKeptAlthoughOnlyAllMembersTogetherEndTheAlarm() throws IOException {
        desire("kubelet-flags", "");
        cluster.report(FIRST, EtcdState.ALARM, "kube-scheduler");
        round(FIRST, Optional.of("kube-scheduler has exited"), true);

        desire("etcd-flags", "--quota-backend-bytes=4000000000");
        for (int i = 0; i < 3; i++) {
            round(FIRST, Optional.of("kube-scheduler has exited"), true);
            now += FlagRollout.TIMEOUT.toNanos();
        }

        assertThat(rollouts.get(FIRST).current().of("etcd")).hasSize(1);
        assertThat(rollouts.get(FIRST).pending()).isEmpty();
    }

    @Test
    void aNodeWithAnotherProblemDoesNotHoldTheRestForEver() throws IOException {
        desire("kubelet-flags", "");
        round(FIRST, Optional.of("a firewall"), false);
        desire("kubelet-flags", NEW.get(0));
        round(FIRST, Optional.of("a firewall"), false);
        assertThat(withNewFlags()).isEmpty();

        for (int i = 0; i < 3; i++) {
            now += FlagRollout.TIMEOUT.toNanos();
            round(FIRST, Optional.of("a firewall"), false);
        }
        round(SECOND, Optional.empty(), false);

        assertThat(withNewFlags()).containsExactly(FIRST, SECOND);
    }

    @Test
    void flagsThatCauseAnAlarmAreReverted() throws IOException {
        round(FIRST, Optional.empty(), false);

        cluster.report(FIRST, EtcdState.ALARM);
        round(FIRST, Optional.empty(), false);

        assertThat(rollouts.get(FIRST).reversion().orElseThrow()).contains("alarm");
    }

    @Test
    void flagsWithWhichTheirComponentNeverRanAreNotKept() throws IOException {
        held = Set.of("kubelet");
        desire("kubelet-flags", "");
        round(FIRST, Optional.of("no API"), false);
        desire("kubelet-flags", NEW.get(0));

        for (int i = 0; i < 3; i++) {
            now += FlagRollout.TIMEOUT.toNanos();
            round(FIRST, Optional.of("no API"), false);
        }

        assertThat(withNewFlags()).isEmpty();
    }

    @Test
    void flagsThatDoNotRestartEtcdAreTriedWhileAMemberIsDown() throws IOException {
        cluster.powerOff(THIRD);

        round(FIRST, Optional.empty(), false);

        assertThat(withNewFlags()).containsExactly(FIRST);
    }

    @Test
    void aChangeDuringATrialWaitsUntilThatNodeWorksAgain() throws IOException {
        allWorkAfter(Duration.ZERO);
        allWorkAfter(FlagRollout.STABLE);
        cluster.parameters.remove("kubelet-flags");

        round(FIRST, Optional.empty(), false);
        round(SECOND, Optional.of("restarting"), false);
        round(THIRD, Optional.empty(), false);
        round(FIRST, Optional.empty(), false);
        assertThat(withNewFlags()).containsExactly(FIRST);

        allWorkAfter(Duration.ZERO);
        allWorkAfter(Duration.ZERO);
        assertThat(withNewFlags()).isEmpty();
    }

    @Test
    void aRemovalThatAnotherNodeHasRevertedIsNotAdoptedByABrokenNode() throws IOException {
        for (int i = 0; i <= cluster.nodes.size(); i++) {
            allWorkAfter(FlagRollout.STABLE);
        }
        desire("kubelet-flags", "");
        rejection = Optional.of("rejected");
        allWorkAfter(Duration.ZERO);
        cluster.report(SECOND, EtcdState.UNKNOWN, "kubelet");

        round(SECOND, Optional.of("broken"), true);
        now += FlagRollout.CRASHING.toNanos();
        round(SECOND, Optional.of("broken"), true);

        assertThat(withNewFlags()).contains(SECOND);
    }

    @Test
    void aQuotaBelowTheDatabasesSizeIsNotTried() throws IOException {
        desire("etcd-flags", "--quota-backend-bytes=" + (DATABASE_BYTES - 1));

        round(FIRST, Optional.empty(), false);

        assertThat(rollouts.get(FIRST).current().of("etcd")).isEmpty();
        assertThat(rollouts.get(FIRST).reversion().orElseThrow()).contains("quota");
    }

    @Test
    void onlyANewMemberStartsWithALargerQuotaAtOnce() throws IOException {
        desire("etcd-flags", "--log-level=warn --quota-backend-bytes=4000000000");
        Files.delete(database(THIRD));

        round(SECOND, Optional.empty(), false);
        round(THIRD, Optional.of("starting"), false);

        assertThat(rollouts.get(SECOND).current().of("etcd")).isEmpty();
        assertThat(rollouts.get(THIRD).current().byComponent())
                .containsOnly(Map.entry("etcd", List.of("--quota-backend-bytes=4000000000")));
    }

    @Test
    void aBrokenNodeKeepsAQuotaThatItsDatabaseNeeds() throws IOException {
        desire("etcd-flags", "--log-level=warn --quota-backend-bytes=4000000000");
        allWorkAfter(Duration.ZERO);
        allWorkAfter(FlagRollout.STABLE);
        try (RandomAccessFile sparse = new RandomAccessFile(database(FIRST).toFile(), "rw")) {
            sparse.setLength(3_000_000_000L);
        }
        cluster.report(FIRST, EtcdState.UNKNOWN, "kubelet");
        round(FIRST, Optional.of("broken"), true);
        now += FlagRollout.CRASHING.toNanos();

        desire("etcd-flags", "");
        round(FIRST, Optional.of("broken"), true);

        assertThat(rollouts.get(FIRST).current().of("etcd")).hasSize(1);
    }
}
