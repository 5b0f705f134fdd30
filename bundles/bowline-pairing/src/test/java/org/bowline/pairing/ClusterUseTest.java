package org.bowline.pairing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.bowline.api.Reason;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.api.cluster.Cluster;
import org.bowline.api.cluster.Cluster.Node;
import org.bowline.api.cluster.Cluster.Phase;
import org.bowline.api.cluster.NodeRole;
import org.bowline.api.cluster.PendingRoleRemoval;
import org.bowline.api.cluster.UpgradeProgress;
import org.bowline.api.group.Commit;
import org.bowline.api.operation.Operation.Status;
import org.bowline.api.pairing.HostRow;
import org.bowline.api.plan.Approval;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ClusterUseTest {
    @TempDir
    Path data;

    private Lan lan;
    private TestAgent a;
    private TestAgent b;
    private TestAgent worker;
    private TestAgent free;

    @BeforeEach
    void cluster() throws IOException {
        lan = new Lan(data);
        a = lan.host("a");
        b = lan.host("b");
        worker = lan.host("worker");
        free = lan.host("free");
        a.lead();
        for (TestAgent host : List.of(b, worker, free)) {
            host.link(a.token());
        }
        commitCluster(Phase.RUNNING, a);
        a.group.setDesiredVoters(Set.of(a.id(), b.id()));
        await().until(() -> b.pairing().leader().token().isPresent());
    }

    @AfterEach
    void end() throws IOException {
        lan.close();
    }

    private void commitCluster(Phase phase, TestAgent by, TestAgent... others) throws IOException {
        List<Node> nodes = Stream.concat(Stream.of(a, b, worker), Stream.of(others))
                .map(host -> new Node(
                        host.id(),
                        1,
                        host == a || host == b ? NodeRole.CONTROL_PLANE : NodeRole.WORKER,
                        host == a,
                        Cluster.Stage.JOINED,
                        "",
                        0,
                        "node",
                        0,
                        false))
                .toList();
        Cluster cluster = new Cluster(
                "abc",
                "edge",
                new Cluster.Provider("roles-only", null, "nothing", Map.of()),
                by.id(),
                phase,
                "",
                Instant.EPOCH,
                nodes,
                UpgradeProgress.NONE,
                Map.of());
        by.group.commit(Commit.of(
                TestAgent.OPERATOR, by.group.slice(Cluster.SLICE, Cluster.class).put(Cluster.KEY, cluster)));
    }

    @Test
    void onlyControlPlaneNodesAdmitHosts() throws IOException {
        TestAgent late = lan.host("late");

        assertThat(late.link(b.token()).status()).isEqualTo(Status.COMPLETED);

        assertThat(a.pairing().hosts()).extracting(HostRow::name).contains("late");
        assertThat(a.pairing().hosts())
                .filteredOn(HostRow::leader)
                .extracting(HostRow::name)
                .containsExactly("a", "b");
        assertThat(worker.pairing().leader().leading()).isFalse();
        assertThat(free.pairing().leader().leading()).isFalse();
    }

    @Test
    void aHostInUseCannotBeUnlinkedFromEitherSide() throws IOException {
        String before = a.state();

        inUse(() -> a.pairing().unlink(worker.id(), Approval.ANY, TestAgent.OPERATOR));
        inUse(() -> b.pairing().unlink(a.id(), Approval.ANY, TestAgent.OPERATOR));
        inUse(() -> worker.pairing().unlink(Approval.ANY, TestAgent.OPERATOR));
        inUse(() -> b.pairing().stopLeading(Approval.ANY, TestAgent.OPERATOR));

        assertThat(a.state()).isEqualTo(before);
        assertThat(row(b, "worker").status()).isEqualTo(HostRow.Status.IN_USE);
        assertThat(row(b, "worker").role()).contains("worker");
        assertThat(row(free, "a").role()).contains("control-plane");
        b.pairing().unlink(free.id(), Approval.ANY, TestAgent.OPERATOR);
        assertThat(a.pairing().hosts()).extracting(HostRow::name).doesNotContain("free");
    }

    @Test
    void aHostThatStillHasAClusterRoleCannotLinkAgain() throws IOException {
        TestAgent lost = lan.host("lost");
        commitCluster(Phase.RUNNING, a, lost);
        String token = a.token();

        assertThat(lost.link(token).reason()).map(Reason::refusal).hasValue(Refusal.IN_USE);

        commitCluster(Phase.RUNNING, a);
        assertThat(lost.link(token).status()).isEqualTo(Status.COMPLETED);
    }

    @Test
    void aLinkFailsIfAClusterIsCreatedOnTheJoiningHostConcurrently() throws IOException {
        TestAgent late = lan.host("late");
        late.beforeDialling = () -> commitCluster(Phase.RUNNING, late, late);

        assertThat(late.link(a.token()).reason()).map(Reason::refusal).hasValue(Refusal.HAS_WORKLOAD);

        assertThat(row(late, "late").status()).isEqualTo(HostRow.Status.IN_USE);
        assertThat(a.pairing().hosts()).extracting(HostRow::name).doesNotContain("late");
    }

    @Test
    void theHostThatDeletesTheClusterImmediatelyBecomesTheOnlyLeader() throws IOException {
        String oldToken = a.token();

        commitCluster(Phase.DELETING, b);
        b.group.commit(Commit.of(
                TestAgent.OPERATOR,
                b.group
                        .slice(PendingRoleRemoval.SLICE, PendingRoleRemoval.class)
                        .put(worker.id().value(), new PendingRoleRemoval(worker.id(), "abc", "edge"))));

        assertThat(a.pairing().leader().leading()).isFalse();
        assertThat(a.pairing().leader().cannotStart()).map(Reason::refusal).contains(Refusal.ALREADY_FOLLOWER);
        assertThat(b.pairing().leader().leading()).isTrue();
        assertThat(row(a, "worker").status()).isEqualTo(HostRow.Status.DELETING);
        inUse(() -> b.pairing().unlink(worker.id(), Approval.ANY, TestAgent.OPERATOR));
        assertThat(row(a, "a").status()).isEqualTo(HostRow.Status.READY);
        assertThat(lan.host("late").link(oldToken).status()).isEqualTo(Status.FAILED);
    }

    @Test
    void aLeaderWithoutAQuorumOffersNoTokensOrRemovals() throws IOException {
        TestAgent late = lan.host("late");
        String copied = a.token();

        a.group.loseLeader(Optional.of(Duration.ofSeconds(42)));

        assertThat(a.pairing().leader().token()).isEmpty();
        assertThat(a.pairing().leader().cannotStart()).map(Reason::refusal).contains(Refusal.MAJORITY_LOST);
        Reason lost = row(a, "free").cannotUnlink().orElseThrow();
        assertThat(lost.refusal()).isEqualTo(Refusal.MAJORITY_LOST);
        assertThat(lost.detail()).matches("b has been unreachable since \\d\\d:\\d\\d UTC");
        assertThat(row(a, "free").cannotForget()).isEqualTo(row(a, "free").cannotUnlink());
        assertThat(row(free, "free").cannotUnlink())
                .as("a follower can still unlink itself")
                .isEmpty();
        assertThat(late.link(copied).reason()).map(Reason::refusal).contains(Refusal.MAJORITY_LOST);
        a.group.loseLeader(Optional.empty());
        assertThat(late.link(a.token()).status()).isEqualTo(Status.COMPLETED);
    }

    private static void inUse(ThrowingCallable action) {
        RefusedException refused = catchThrowableOfType(RefusedException.class, action);
        assertThat(refused).isNotNull();
        assertThat(refused.refusal()).isEqualTo(Refusal.IN_USE);
        assertThat(new Reason(refused.refusal(), "").fix()).containsIgnoringCase("scale down");
    }

    private static HostRow row(TestAgent seenBy, String name) {
        return seenBy.pairing().hosts().stream()
                .filter(row -> row.name().equals(name))
                .findFirst()
                .orElseThrow();
    }
}
