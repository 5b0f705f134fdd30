package org.bowline.driver.kubernetes.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bowline.driver.kubernetes.model.TestNodes.FIRST;
import static org.bowline.driver.kubernetes.model.TestNodes.SECOND;
import static org.bowline.driver.kubernetes.model.TestNodes.WORKER;

import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import org.bowline.api.Actor;
import org.bowline.api.cluster.Assignment.Peer;
import org.bowline.api.group.Takeover;
import org.bowline.driver.kubernetes.model.ClusterHosts;
import org.bowline.driver.kubernetes.model.EtcdState;
import org.bowline.driver.kubernetes.model.NodeReports;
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
    private final ReportedRecoveries reported = new ReportedRecoveries();

    ReportedRecoveriesTest() throws IOException {
        cluster.group.onTakeover(takeover, SECOND.host());
    }

    private void reportRecovery(Peer node) {
        cluster.reports(node).publish(new NodeReports.Report(Map.of(), EtcdState.LEADER, false, epoch, ""));
    }

    private Optional<String> check() throws IOException {
        ClusterHosts hosts = cluster.seenFrom(FIRST);
        reported.update(hosts.spec(), hosts.reports());
        return reported.checkSuperseded(hosts.spec(), new RecoveryRequests(cluster.group).state(TestCluster.ID));
    }

    @Test
    void aNodeWaitsUntilItKnowsTheRecoveryThatAnotherNodeReports() throws IOException {
        assertThat(check()).as("after a takeover alone").isEmpty();

        reportRecovery(SECOND);
        assertThat(check().orElseThrow()).contains("host-b", "link:follow");

        cluster.group.yieldTo(takeover);
        assertThat(check().orElseThrow()).contains("waiting");

        new RecoveryRequests(successor).commit(TestCluster.ID, "", Actor.SYSTEM);
        assertThat(check()).isEmpty();
    }

    @Test
    void aNodeWaitsWhileTheSeedIsOffButNotOnceItIsBeingRemoved() throws IOException {
        reportRecovery(SECOND);
        assertThat(check()).isPresent();

        cluster.powerOff(SECOND);
        assertThat(check()).isPresent();

        cluster.leaving.add(SECOND.host());
        assertThat(check()).isEmpty();
    }

    @Test
    void neitherAWorkerNorAnOverruledRecoveryMakesANodeWait() throws IOException {
        reportRecovery(WORKER);
        assertThat(check()).isEmpty();

        reportRecovery(SECOND);
        cluster.group.takeOver(Actor.SYSTEM);
        assertThat(check()).isEmpty();
    }

    @Test
    void aNodeDoesNotWaitForARecoveryThatItHasCarriedOut() throws IOException {
        cluster.group.yieldTo(takeover);
        reportRecovery(FIRST);
        reportRecovery(SECOND);

        assertThat(check()).isEmpty();
    }
}
