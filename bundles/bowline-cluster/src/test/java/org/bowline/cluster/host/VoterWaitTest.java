package org.bowline.cluster.host;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.bowline.api.cluster.Cluster.Node;
import org.bowline.api.cluster.Cluster.Stage;
import org.bowline.api.cluster.NodeRole;
import org.bowline.api.cluster.RoleState;
import org.bowline.api.cluster.RoleState.State;
import org.bowline.api.group.FeedState;
import org.bowline.api.group.GroupView;
import org.bowline.api.identity.HostId;
import org.bowline.testkit.TestIdentity;
import org.junit.jupiter.api.Test;

class VoterWaitTest {
    private static final HostId SELF = new TestIdentity().id();
    private static final RoleState RUNNING = RoleState.running(Map.of());
    private static final GroupView VOTER = view(true, Optional.empty());
    private static final GroupView FOLLOWER = view(false, Optional.empty());
    private static final GroupView WITHOUT_LEADER = view(false, Optional.of(Duration.ofSeconds(30)));

    private Duration now = Duration.ZERO;
    private final VoterWait wait = new VoterWait(() -> now.toNanos());

    @Test
    void aJoiningNodeFailsAfterAMinuteAndRecoversOnceItIsAVoter() {
        assertThat(after(0, Stage.JOINING, FOLLOWER).state()).isEqualTo(State.STARTING);
        assertThat(after(59, Stage.JOINING, FOLLOWER).state()).isEqualTo(State.STARTING);

        RoleState late = after(1, Stage.JOINING, FOLLOWER);

        assertThat(late.state()).isEqualTo(State.FAILED);
        assertThat(late.fix()).isNotEmpty();
        assertThat(after(1, Stage.JOINING, VOTER)).isEqualTo(RUNNING);
    }

    @Test
    void aNodeThatHasJoinedIsNeverHealthyWithoutItsVote() {
        assertThat(after(0, Stage.JOINED, FOLLOWER).state()).isEqualTo(State.STARTING);

        RoleState late = after(60, Stage.JOINED, FOLLOWER);

        assertThat(late.state()).isEqualTo(State.RUNNING);
        assertThat(late.reason()).contains("not a voter");
    }

    @Test
    void timeWithoutALeaderDoesNotCount() {
        after(0, Stage.JOINING, FOLLOWER);

        assertThat(after(600, Stage.JOINING, WITHOUT_LEADER).state()).isEqualTo(State.STARTING);
        assertThat(after(2, Stage.JOINING, FOLLOWER).state()).isEqualTo(State.STARTING);
    }

    @Test
    void theDriversProblemTakesPrecedence() {
        RoleState failed = RoleState.failed("The disk is full", "Free some space.");

        assertThat(wait.apply(failed, node(NodeRole.CONTROL_PLANE, Stage.JOINING), FOLLOWER))
                .isEqualTo(failed);
    }

    @Test
    void workersAndLeavingNodesNeedNoVote() {
        assertThat(wait.apply(RUNNING, node(NodeRole.WORKER, Stage.JOINING), FOLLOWER))
                .isEqualTo(RUNNING);
        assertThat(after(0, Stage.LEAVING, FOLLOWER)).isEqualTo(RUNNING);
    }

    private RoleState after(int seconds, Stage stage, GroupView view) {
        now = now.plusSeconds(seconds);
        return wait.apply(RUNNING, node(NodeRole.CONTROL_PLANE, stage), view);
    }

    private static Node node(NodeRole role, Stage stage) {
        return new Node(SELF, 1, role, false, stage, "", 0, "edge", 1, false);
    }

    private static GroupView view(boolean voter, Optional<Duration> leaderLost) {
        return new GroupView(
                "group",
                1,
                SELF,
                voter,
                Optional.empty(),
                Set.of(SELF),
                List.of(),
                1,
                FeedState.NONE,
                leaderLost,
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Set.of());
    }
}
