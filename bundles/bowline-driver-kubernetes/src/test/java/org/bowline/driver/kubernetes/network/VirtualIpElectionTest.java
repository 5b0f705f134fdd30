package org.bowline.driver.kubernetes.network;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bowline.driver.kubernetes.model.TestNodes.FIRST;
import static org.bowline.driver.kubernetes.model.TestNodes.SECOND;
import static org.bowline.driver.kubernetes.model.TestNodes.THIRD;
import static org.bowline.driver.kubernetes.model.TestNodes.WORKER;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.bowline.api.cluster.Assignment.Peer;
import org.bowline.driver.kubernetes.model.EtcdState;
import org.bowline.driver.kubernetes.model.TestCluster;
import org.bowline.driver.kubernetes.model.TestNodes;
import org.junit.jupiter.api.Test;

class VirtualIpElectionTest {
    private final TestCluster cluster = new TestCluster();

    VirtualIpElectionTest() throws IOException {}

    private List<Peer> nodesThat(Predicate<VirtualIpElection> result) throws IOException {
        List<Peer> found = new ArrayList<>();
        for (Peer node : cluster.spec(FIRST).controlPlane()) {
            if (result.test(VirtualIpElection.of(
                    cluster.spec(node), cluster.reports(WORKER).snapshot()))) {
                found.add(node);
            }
        }
        return found;
    }

    @Test
    void exactlyOneNodeTakesOverAndOneThatForwardsServicesIsPreferred() throws IOException {
        cluster.powerOff(FIRST);
        assertThat(nodesThat(VirtualIpElection::mayAcquire)).containsExactly(SECOND);

        cluster.report(SECOND, EtcdState.NO_QUORUM, "kube-proxy");
        assertThat(nodesThat(VirtualIpElection::mayAcquire)).containsExactly(THIRD);

        cluster.report(THIRD, EtcdState.NO_QUORUM, "kube-proxy");
        assertThat(nodesThat(VirtualIpElection::mayAcquire)).containsExactly(SECOND);
    }

    @Test
    void aReturningNodeDoesNotTakeTheAddressBack() throws IOException {
        cluster.reports(FIRST).publishVirtualIp("");
        cluster.reports(THIRD).publishVirtualIp(TestNodes.VIRTUAL_IP);

        assertThat(nodesThat(VirtualIpElection::mayAcquire)).isEmpty();
        assertThat(nodesThat(VirtualIpElection::mustRelease)).isEmpty();
    }

    @Test
    void afterAPartitionOnlyThePreferredHolderKeepsTheAddress() throws IOException {
        cluster.reports(SECOND).publishVirtualIp(TestNodes.VIRTUAL_IP);
        assertThat(nodesThat(VirtualIpElection::mustRelease)).contains(SECOND).doesNotContain(FIRST);

        cluster.leaving.add(FIRST.host());
        assertThat(nodesThat(VirtualIpElection::mustRelease)).contains(FIRST).doesNotContain(SECOND);
    }
}
