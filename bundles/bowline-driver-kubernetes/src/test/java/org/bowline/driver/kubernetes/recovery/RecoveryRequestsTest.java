package org.bowline.driver.kubernetes.recovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bowline.driver.kubernetes.model.TestNodes.SECOND;

import java.io.IOException;
import java.util.Optional;
import org.bowline.api.Actor;
import org.bowline.api.group.Group;
import org.bowline.api.group.GroupView;
import org.bowline.driver.kubernetes.model.TestCluster;
import org.bowline.driver.kubernetes.model.TestNodes;
import org.bowline.driver.kubernetes.node.Epochs;
import org.bowline.driver.kubernetes.node.Recovery;
import org.bowline.driver.kubernetes.node.RecoveryState;
import org.bowline.testkit.MemoryGroup;
import org.bowline.testkit.TestServices;
import org.junit.jupiter.api.Test;

class RecoveryRequestsTest {
    @Test
    void aSeedDoesNotWaitForARequestThatATakeoverHasForgotten() throws IOException {
        TestCluster cluster = new TestCluster();
        MemoryGroup group = new MemoryGroup(cluster.world, TestCluster.member(SECOND));
        group.follow(cluster.group.invitation(SECOND.host()));
        RecoveryRequests requests = new RecoveryRequests(group);
        long forgotten = Epochs.next(group.view(), 0);
        assertThat(requests.state(TestCluster.ID).hasReached(forgotten)).isFalse();

        group.loseLeader(Optional.of(Group.LEADER_LOST_TIMEOUT));
        group.takeOver(Actor.SYSTEM);

        assertThat(requests.state(TestCluster.ID).hasReached(forgotten)).isTrue();
    }

    @Test
    void aRequestThatWasReadBeforeTheLogWasReplayedIsOutOfDate() throws IOException {
        RecoveryRequests requests = new RecoveryRequests(new TestCluster().group);
        RecoveryState early = requests.state(TestCluster.ID);

        requests.commit(TestCluster.ID, "", Actor.SYSTEM);

        long epoch = requests.epoch(TestCluster.ID);
        assertThat(early.hasReached(epoch)).isFalse();
        assertThat(requests.state(TestCluster.ID).hasReached(epoch)).isTrue();
    }

    @Test
    void aSeedDoesNotWaitAfterARivalTakeoverHasWon() throws IOException {
        TestCluster cluster = new TestCluster();
        long epoch = cluster.recoverAlone(SECOND).epoch();

        RecoveryRequests rival = new RecoveryRequests(cluster.takeOver(TestNodes.THIRD));

        assertThat(rival.state(TestCluster.ID).hasReached(epoch)).isTrue();
    }

    @Test
    void aRecoveryRemembersTheRestoreBeforeIt() throws IOException {
        RecoveryRequests requests = new RecoveryRequests(new TestCluster().group);
        requests.commit(TestCluster.ID, "000001-manual", Actor.SYSTEM);
        long restore = requests.epoch(TestCluster.ID);

        requests.commit(TestCluster.ID, "", Actor.SYSTEM);

        assertThat(requests.latest(TestCluster.ID).map(Recovery::restoreEpoch)).contains(restore);
    }

    @Test
    void aSeedWaitsUntilItHasTheStateThatATakeoverInherited() throws IOException {
        TestCluster cluster = new TestCluster();
        RecoveryRequests before = new RecoveryRequests(cluster.group);
        before.commit(TestCluster.ID, "", Actor.SYSTEM);
        long epoch = before.epoch(TestCluster.ID);
        MemoryGroup group = cluster.takeOver(SECOND);
        GroupView view = group.view();
        GroupView early = new GroupView(
                view.id(),
                view.generation(),
                view.self(),
                view.voter(),
                view.leader(),
                view.voters(),
                view.members(),
                1,
                view.feed(),
                view.leaderLost(),
                view.origin(),
                view.claim(),
                view.challenge(),
                view.silent());
        Group withoutRequest = new TestCluster().group;
        RecoveryRequests loading = new RecoveryRequests(TestServices.proxy(
                Group.class,
                (self, method, arguments) ->
                        method.getName().equals("view") ? early : method.invoke(withoutRequest, arguments)));

        assertThat(loading.state(TestCluster.ID).hasReached(epoch)).isFalse();
        assertThat(new RecoveryRequests(group).state(TestCluster.ID).hasReached(epoch))
                .isTrue();
    }
}
