package org.bowline.driver.kubernetes.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bowline.driver.kubernetes.model.TestNodes.FIRST;
import static org.bowline.driver.kubernetes.model.TestNodes.THIRD;

import java.io.IOException;
import java.util.List;
import org.bowline.driver.kubernetes.client.Etcd;
import org.bowline.driver.kubernetes.model.NodeSpec;
import org.bowline.driver.kubernetes.model.TestCluster;
import org.junit.jupiter.api.Test;

class StrayMembersTest {
    private long now;

    @Test
    void aMemberWithoutANodeIsReportedOnlyIfItStaysAndUntilItsNodeReturns() throws IOException {
        TestCluster cluster = new TestCluster();
        NodeSpec complete = cluster.spec(FIRST);
        List<Etcd.Member> members = complete.controlPlane().stream()
                .map(node -> new Etcd.Member("1", node.name(), complete.etcdPeerUrl(node), false))
                .toList();
        StrayMembers strays = new StrayMembers(() -> now);
        cluster.nodes.remove(THIRD);
        assertThat(strays.check(cluster.spec(FIRST), () -> members)).isEmpty();

        now += StrayMembers.INTERVAL.toNanos();

        assertThat(strays.check(cluster.spec(FIRST), () -> members).orElseThrow())
                .contains("member d");
        assertThat(strays.check(complete, () -> members)).isEmpty();
    }
}
