package org.bowline.driver.kubernetes.recovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bowline.driver.kubernetes.model.TestNodes.SECOND;

import java.io.IOException;
import java.util.Optional;
import org.bowline.api.Actor;
import org.bowline.api.group.Group;
import org.bowline.driver.kubernetes.model.TestCluster;
import org.bowline.testkit.MemoryGroup;
import org.junit.jupiter.api.Test;

class RecoveryRequestsTest {
    @Test
    void aSeedDoesNotWaitForARequestThatATakeoverHasForgotten() throws IOException {
        TestCluster cluster = new TestCluster();
        MemoryGroup group = new MemoryGroup(cluster.world, TestCluster.member(SECOND));
        group.follow(cluster.group.invitation(SECOND.host()));
        RecoveryRequests requests = new RecoveryRequests(group);
        long forgotten = group.view().generation() * 1000 + 1;
        assertThat(requests.hasReached(TestCluster.ID, forgotten)).isFalse();

        group.loseLeader(Optional.of(Group.LEADER_LOST_TIMEOUT));
        group.takeOver(Actor.SYSTEM);

        assertThat(requests.hasReached(TestCluster.ID, forgotten)).isTrue();
    }
}
