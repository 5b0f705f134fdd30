package org.bowline.pairing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.bowline.api.Reason;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.api.cluster.Cluster;
import org.bowline.api.cluster.Cluster.Node;
import org.bowline.api.cluster.NodeRole;
import org.bowline.api.cluster.UpgradeProgress;
import org.bowline.api.group.Commit;
import org.bowline.api.identity.HostFacts;
import org.bowline.api.operation.Operation.Status;
import org.bowline.api.pairing.LeaderView;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A host does not generate tokens if its configuration forbids linking, because other hosts would refuse them. */
class UnlinkableTest {
    @TempDir
    Path data;

    private Lan lan;
    private TestAgent a;
    private HostFacts linkable;

    @BeforeEach
    void host() throws IOException {
        lan = new Lan(data);
        a = lan.host("a");
        linkable = a.host.facts();
    }

    @AfterEach
    void end() throws IOException {
        lan.close();
    }

    private HostFacts described(boolean multiNode, String mode) {
        return new HostFacts(
                linkable.name(),
                linkable.version(),
                linkable.deploymentMode(),
                linkable.osId(),
                linkable.osVersionId(),
                multiNode,
                mode,
                linkable.endpoints(),
                linkable.uiPort(),
                linkable.workload());
    }

    private void cluster() throws IOException {
        Cluster cluster = new Cluster(
                "abc",
                "edge",
                new Cluster.Provider("roles-only", null, "nothing", Map.of()),
                a.id(),
                Cluster.Phase.RUNNING,
                "",
                Instant.EPOCH,
                List.of(new Node(
                        a.id(), 1, NodeRole.CONTROL_PLANE, true, Cluster.Stage.JOINED, "", 0, "node", 0, false)),
                UpgradeProgress.NONE,
                Map.of());
        a.group.commit(Commit.of(
                TestAgent.OPERATOR, a.group.slice(Cluster.SLICE, Cluster.class).put(Cluster.KEY, cluster)));
        a.pairing().leaderRound();
    }

    private void assertNoToken(Refusal expected) {
        LeaderView leader = a.pairing().leader();
        assertThat(leader.token()).isEmpty();
        assertThat(leader.cannotStart().map(Reason::refusal)).contains(expected);
        RefusedException refused =
                catchThrowableOfType(RefusedException.class, () -> a.pairing().startLeading(TestAgent.OPERATOR));
        assertThat(refused.refusal()).isEqualTo(expected);
    }

    @Test
    void aSingleNodeClusterGeneratesNoTokensUntilMultiNodeIsEnabled() throws IOException {
        a.describe(described(false, HostFacts.AIRGAP));

        cluster();

        assertNoToken(Refusal.MULTI_NODE_DISABLED);
        assertThat(a.pairing().leader().leading()).isFalse();
        a.describe(linkable);
        assertThat(lan.host("b").link(a.token()).status()).isEqualTo(Status.COMPLETED);
    }

    @Test
    void aSingleNodeClusterGeneratesNoTokensOutsideAirgapMode() throws IOException {
        a.describe(described(true, "connected"));

        cluster();

        assertNoToken(Refusal.NOT_AIRGAP);
    }

    @Test
    void disablingMultiNodeInvalidatesTheTokenButKeepsTheLeader() throws IOException {
        TestAgent b = lan.host("b");
        b.link(a.lead());
        String token = a.token();

        a.describe(described(false, HostFacts.AIRGAP));

        assertNoToken(Refusal.MULTI_NODE_DISABLED);
        assertThat(a.pairing().leader().leading()).isTrue();
        assertThat(lan.host("c").link(token).reason().map(Reason::refusal)).contains(Refusal.TOKEN_UNKNOWN);
    }
}
