package org.bowline.driver.kubernetes.controller;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bowline.driver.kubernetes.model.TestNodes.FIRST;
import static org.bowline.driver.kubernetes.model.TestNodes.SECOND;
import static org.bowline.driver.kubernetes.model.TestNodes.THIRD;
import static org.bowline.driver.kubernetes.model.TestNodes.WORKER;

import java.io.IOException;
import java.util.List;
import org.bowline.api.cluster.Assignment.Peer;
import org.bowline.api.cluster.Cluster;
import org.bowline.api.cluster.NodeRole;
import org.bowline.driver.kubernetes.model.EtcdState;
import org.bowline.driver.kubernetes.model.TestCluster;
import org.junit.jupiter.api.Test;

class NodeRemovalTest {
    private final TestCluster cluster = new TestCluster();

    NodeRemovalTest() throws IOException {}

    private boolean waits(Peer leaving, NodeRole roleOfThird, Cluster.Stage stageOfThird) throws IOException {
        Cluster.Node third = new Cluster.Node(
                THIRD.host(), 1, roleOfThird, false, stageOfThird, "", 0, THIRD.name(), THIRD.number(), false);
        return NodeRemoval.waitsForReplacement(
                leaving,
                List.of(third),
                cluster.spec(FIRST),
                cluster.reports(FIRST).snapshot());
    }

    @Test
    void aWorkingNodeWaitsOnlyForAReachableJoiningNodeWithItsRole() throws IOException {
        assertThat(waits(SECOND, NodeRole.CONTROL_PLANE, Cluster.Stage.JOINING)).isTrue();
        assertThat(waits(WORKER, NodeRole.WORKER, Cluster.Stage.JOINING)).isTrue();
        assertThat(waits(SECOND, NodeRole.WORKER, Cluster.Stage.JOINING)).isFalse();
        assertThat(waits(SECOND, NodeRole.CONTROL_PLANE, Cluster.Stage.JOINED)).isFalse();

        cluster.powerOff(THIRD);
        assertThat(waits(SECOND, NodeRole.CONTROL_PLANE, Cluster.Stage.JOINING)).isFalse();
    }

    @Test
    void aBrokenNodeDoesNotWait() throws IOException {
        cluster.report(SECOND, EtcdState.NO_QUORUM);
        cluster.report(WORKER, EtcdState.UNKNOWN, "kubelet");

        assertThat(waits(SECOND, NodeRole.CONTROL_PLANE, Cluster.Stage.JOINING)).isFalse();
        assertThat(waits(WORKER, NodeRole.WORKER, Cluster.Stage.JOINING)).isFalse();
    }
}
