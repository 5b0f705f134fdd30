package org.bowline.driver.kubernetes.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bowline.driver.kubernetes.model.TestNodes.FIRST;
import static org.bowline.driver.kubernetes.model.TestNodes.SECOND;
import static org.bowline.driver.kubernetes.model.TestNodes.WORKER;

import java.io.IOException;
import java.util.Optional;
import org.bowline.api.Actor;
import org.bowline.api.cluster.Assignment.Peer;
import org.bowline.api.group.Group;
import org.bowline.api.group.Takeover;
import org.bowline.driver.kubernetes.model.NodeSpec;
import org.bowline.driver.kubernetes.model.TestCluster;
import org.bowline.driver.kubernetes.recovery.RecoveryRequests;
import org.bowline.testkit.MemoryGroup;
import org.junit.jupiter.api.Test;

/** The first node returns after the second one has taken over. */
class ReportedRecoveriesTest {
    private final TestCluster cluster = new TestCluster();
    private final MemoryGroup successor = cluster.takeOver(SECOND);
    private final Takeover takeover = successor.view().origin().orElseThrow();
    private final long epoch = Epochs.next(successor.view(), 0);
    private final ReportedRecoveries reported = new ReportedRecoveries(cluster.reports(FIRST));

    ReportedRecoveriesTest() throws IOException {}

    private static RecoveryState state(Group group) {
        return new RecoveryRequests(group).state(TestCluster.ID);
    }

    private static void commitRecovery(Group group) throws IOException {
        new RecoveryRequests(group).commit(TestCluster.ID, "", Actor.SYSTEM);
    }

    private void report(Peer node, Group group, long carriedOut) {
        new ReportedRecoveries(cluster.reports(node)).publish(state(group), carriedOut);
    }

    private Optional<String> check(Group group, long carriedOut) throws IOException {
        NodeSpec spec = cluster.seenFrom(FIRST).spec();
        reported.update(spec);
        return reported.checkSuperseded(spec, state(group), carriedOut);
    }

    private Optional<String> check() throws IOException {
        return check(cluster.group, 0);
    }

    @Test
    void aNodeWaitsFromTheCommitOfARecoveryUntilItFollows() throws IOException {
        report(SECOND, successor, 0);
        assertThat(check()).as("after a takeover alone").isEmpty();

        commitRecovery(successor);
        report(SECOND, successor, 0);
        assertThat(check().orElseThrow()).as("link:follow needs a claim").contains("host-b", "guide");

        cluster.group.onTakeover(takeover, SECOND.host());
        assertThat(check().orElseThrow()).contains("host-b", "link:follow");

        cluster.group.yieldTo(takeover);
        assertThat(check()).isEmpty();
    }

    @Test
    void aRecoveryIsStillReportedAndAwaitedWhileTheLogIsReplayed() throws IOException {
        cluster.group.onTakeover(takeover, SECOND.host());
        cluster.group.yieldTo(takeover);

        report(SECOND, successor, epoch);

        assertThat(check().orElseThrow()).contains("waiting");
        assertThat(check(cluster.group, epoch))
                .as("if this node has carried it out")
                .isEmpty();
    }

    @Test
    void aNodeWaitsWhileTheSeedIsOffButNotOnceItIsBeingRemoved() throws IOException {
        report(SECOND, successor, epoch);
        assertThat(check()).isPresent();

        cluster.reports(SECOND).withdraw();
        assertThat(check()).isPresent();

        cluster.powerOff(SECOND);
        assertThat(check()).isPresent();

        cluster.leaving.add(SECOND.host());
        assertThat(check()).isEmpty();
    }

    @Test
    void neitherAWorkerNorAnOverruledRecoveryMakesANodeWait() throws IOException {
        report(WORKER, successor, epoch);
        assertThat(check()).isEmpty();

        report(SECOND, successor, epoch);
        cluster.group.onTakeover(takeover, SECOND.host());
        cluster.group.takeOver(Actor.SYSTEM);
        assertThat(check()).isEmpty();
    }

    @Test
    void aNodeWaitsForARivalsRecoveryUntilTheSeedFollowsIt() throws IOException {
        MemoryGroup rival = cluster.takeOver(WORKER);
        commitRecovery(successor);

        report(SECOND, successor, epoch);
        assertThat(check(rival, 0).orElseThrow()).contains("another leader");

        report(SECOND, rival, epoch);
        assertThat(check(rival, 0)).isEmpty();
    }

    @Test
    void twoNodesThatHaveRecoveredSeparatelyDoNotWaitForEachOther() throws IOException {
        MemoryGroup rival = cluster.takeOver(WORKER);
        commitRecovery(rival);
        commitRecovery(successor);

        report(SECOND, successor, epoch);

        assertThat(check(rival, state(rival).epoch())).isEmpty();
    }
}
