package org.bowline.driver.kubernetes.controller;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bowline.driver.kubernetes.model.TestNodes.FIRST;
import static org.bowline.driver.kubernetes.model.TestNodes.SECOND;
import static org.bowline.driver.kubernetes.model.TestNodes.THIRD;
import static org.bowline.driver.kubernetes.model.TestNodes.WORKER;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.bowline.api.cluster.Assignment.Peer;
import org.bowline.api.cluster.Cluster;
import org.bowline.api.cluster.Handover;
import org.bowline.api.cluster.NodeRole;
import org.bowline.api.cluster.RotationProgress;
import org.bowline.driver.kubernetes.client.Etcd;
import org.bowline.driver.kubernetes.model.EtcdState;
import org.bowline.driver.kubernetes.model.TestCluster;
import org.junit.jupiter.api.Test;

class NodeRemovalTest {
    private final TestCluster cluster = new TestCluster();
    private RotationProgress rotation = RotationProgress.NONE;
    private boolean evacuating = true;

    NodeRemovalTest() throws IOException {}

    private boolean waits(Peer leaving, NodeRole roleOfThird, Cluster.Stage stageOfThird, Handover... handovers) {
        Cluster.Node third = new Cluster.Node(
                THIRD.host(), 1, roleOfThird, false, stageOfThird, "", 0, THIRD.name(), THIRD.number(), false);
        Cluster.Node old = cluster.stored().node(leaving.host()).orElseThrow().leaving(evacuating);
        Cluster stored = cluster.stored()
                .withRotation(rotation)
                .with(Cluster.Phase.RUNNING, List.of(old, third))
                .withHandovers(List.of(handovers));
        return NodeRemoval.waitsForReplacement(
                leaving, stored, cluster.reports(FIRST).snapshot());
    }

    @Test
    void aWorkingNodeWaitsForAReachableJoiningNodeWithItsRole() throws IOException {
        assertThat(waits(SECOND, NodeRole.CONTROL_PLANE, Cluster.Stage.JOINING)).isTrue();
        assertThat(waits(WORKER, NodeRole.WORKER, Cluster.Stage.JOINING)).isTrue();
        assertThat(waits(WORKER, NodeRole.WORKER, Cluster.Stage.WAITING)).isTrue();
        assertThat(waits(SECOND, NodeRole.WORKER, Cluster.Stage.JOINING)).isFalse();
        assertThat(waits(SECOND, NodeRole.CONTROL_PLANE, Cluster.Stage.JOINED)).isFalse();

        cluster.powerOff(THIRD);
        assertThat(waits(SECOND, NodeRole.CONTROL_PLANE, Cluster.Stage.JOINING)).isFalse();
    }

    @Test
    void aWorkingNodeWaitsForItsSuccessorEvenIfThatIsUnreachable() {
        Handover handover = new Handover(WORKER.host(), THIRD.host(), Map.of(), "");
        cluster.powerOff(THIRD);

        assertThat(waits(WORKER, NodeRole.WORKER, Cluster.Stage.JOINING, handover))
                .isTrue();
        assertThat(waits(WORKER, NodeRole.WORKER, Cluster.Stage.JOINED, handover))
                .isFalse();
        assertThat(waits(WORKER, NodeRole.WORKER, Cluster.Stage.LEAVING, handover))
                .isFalse();

        cluster.powerOff(WORKER);
        assertThat(waits(WORKER, NodeRole.WORKER, Cluster.Stage.JOINING, handover))
                .isFalse();
    }

    @Test
    void aWorkerWaitsForItsSuccessorEvenIfItsKubeletIsDown() throws IOException {
        Handover handover = new Handover(WORKER.host(), THIRD.host(), Map.of(), "");
        cluster.report(WORKER, EtcdState.UNKNOWN, "kubelet");

        assertThat(waits(WORKER, NodeRole.WORKER, Cluster.Stage.JOINING, handover))
                .isTrue();
    }

    @Test
    void aNodeThatCanNoLongerBeKeptDoesNotWait() {
        Handover handover = new Handover(WORKER.host(), THIRD.host(), Map.of(), "");
        evacuating = false;

        assertThat(waits(WORKER, NodeRole.WORKER, Cluster.Stage.JOINING, handover))
                .isFalse();
        assertThat(waits(SECOND, NodeRole.CONTROL_PLANE, Cluster.Stage.JOINING)).isFalse();
    }

    @Test
    void onlyAWorkerWaitsOnceARotationHasStarted() {
        Handover ofMember = new Handover(SECOND.host(), THIRD.host(), Map.of(), "");
        Handover ofWorker = new Handover(WORKER.host(), THIRD.host(), Map.of(), "");
        rotation = rotation.request();
        assertThat(waits(SECOND, NodeRole.CONTROL_PLANE, Cluster.Stage.JOINING, ofMember))
                .isTrue();

        rotation = new RotationProgress(false, true, rotation.generation());

        assertThat(waits(SECOND, NodeRole.CONTROL_PLANE, Cluster.Stage.JOINING, ofMember))
                .isFalse();
        assertThat(waits(WORKER, NodeRole.WORKER, Cluster.Stage.JOINING, ofWorker))
                .isTrue();
    }

    /** etcd has a member for each of the three control-plane nodes, but the group has forgotten the third node. */
    private List<String> forgottenMembers() throws IOException {
        cluster.nodes.remove(THIRD);
        List<Etcd.Member> members = new ArrayList<>();
        for (Peer node : List.of(FIRST, SECOND, THIRD)) {
            members.add(new Etcd.Member(
                    node.name(), node.name(), cluster.spec(FIRST).etcdPeerUrl(node), false));
        }
        return NodeRemoval.forgottenMembers(members, cluster.seenFrom(FIRST), Instant.EPOCH).stream()
                .map(Etcd.Member::name)
                .toList();
    }

    @Test
    void aMemberWithoutANodeIsRemovedOnlyIfTheQuorumDoesNotNeedIt() throws IOException {
        assertThat(forgottenMembers()).containsExactly(THIRD.name());

        cluster.powerOff(SECOND);
        assertThat(forgottenMembers()).isEmpty();
    }

    @Test
    void aHostThatHasLostItsGroupRemovesNoMember() throws IOException {
        cluster.group.setDesiredVoters(Set.of(FIRST.host(), SECOND.host()));
        cluster.group.loseLeader(Optional.of(Duration.ofMinutes(1)));

        assertThat(forgottenMembers()).isEmpty();
    }

    @Test
    void aBrokenNodeDoesNotWait() throws IOException {
        cluster.report(SECOND, EtcdState.NO_QUORUM);
        cluster.report(WORKER, EtcdState.UNKNOWN, "kubelet");

        assertThat(waits(SECOND, NodeRole.CONTROL_PLANE, Cluster.Stage.JOINING)).isFalse();
        assertThat(waits(WORKER, NodeRole.WORKER, Cluster.Stage.JOINING)).isFalse();
    }
}
