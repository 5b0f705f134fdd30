package org.bowline.driver.kubernetes.network;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bowline.driver.kubernetes.model.TestNodes.FIRST;
import static org.bowline.driver.kubernetes.model.TestNodes.SECOND;
import static org.bowline.driver.kubernetes.model.TestNodes.WORKER;

import java.io.IOException;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.bowline.api.cluster.Assignment.Peer;
import org.bowline.driver.kubernetes.model.NodeReports;
import org.bowline.driver.kubernetes.model.NodeSpec;
import org.bowline.driver.kubernetes.model.TestCluster;
import org.junit.jupiter.api.Test;

class LossDetectorTest {
    private final TestCluster cluster = new TestCluster();
    private final Set<String> poweredOff = new HashSet<>();
    private final Set<String> probed = new HashSet<>();

    LossDetectorTest() throws IOException {}

    private List<Peer> lostSeenFrom(Peer self) throws IOException {
        LossDetector detector = new LossDetector(cluster.reports(self), addresses -> {
            probed.addAll(addresses);
            return addresses.stream().filter(poweredOff::contains).collect(Collectors.toSet());
        });
        detector.detect(cluster.spec(self));
        return detector.lost();
    }

    @Test
    void aHostIsLostBeforePresenceReportsItAndThenHoldsNothing() throws IOException {
        poweredOff.add(FIRST.address());
        cluster.missHeartbeats(FIRST, Duration.ofSeconds(2));

        assertThat(lostSeenFrom(SECOND)).containsExactly(FIRST);
        NodeSpec spec = cluster.spec(SECOND);
        NodeReports.Snapshot nodes = cluster.reports(SECOND).snapshot();
        assertThat(nodes.running(spec, "kube-apiserver")).doesNotContain(FIRST);
        assertThat(VirtualIpElection.of(spec, nodes).mayAcquire()).isTrue();

        poweredOff.clear();

        assertThat(lostSeenFrom(SECOND)).isEmpty();
        assertThat(cluster.reports(SECOND).snapshot().virtualIpHolders(spec)).containsExactly(FIRST);
    }

    @Test
    void aHostWhoseKernelRespondsIsNotLost() throws IOException {
        cluster.missHeartbeats(FIRST, Duration.ofMinutes(5));
        cluster.stopAgent(WORKER);

        assertThat(lostSeenFrom(SECOND)).isEmpty();
        assertThat(probed).containsExactlyInAnyOrder(FIRST.address(), WORKER.address());
    }

    @Test
    void theUsualDelaysOfHeartbeatsCauseNoProbe() throws IOException {
        cluster.missHeartbeats(FIRST, Duration.ofMillis(1200));
        cluster.missHeartbeats(WORKER, Duration.ofMillis(2200));
        lostSeenFrom(SECOND);
        cluster.missHeartbeats(FIRST, Duration.ofMinutes(5));
        lostSeenFrom(WORKER);

        assertThat(probed).isEmpty();
    }
}
