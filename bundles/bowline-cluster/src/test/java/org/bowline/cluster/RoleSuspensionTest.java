package org.bowline.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.bowline.cluster.Fleet.soon;

import java.io.IOException;
import org.bowline.api.cluster.ClusterChange;
import org.bowline.api.cluster.ClusterView.NodeState;
import org.bowline.api.cluster.Clusters;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class RoleSuspensionTest extends FiveHosts {
    @BeforeEach
    void create() throws IOException {
        a.create(fleet.roles("a", "b"));
        fleet.awaitRunning("a", "b");
    }

    private NodeState stateOfB() {
        return a.view().cluster().orElseThrow().nodes().stream()
                .filter(node -> node.host().equals(b.id()))
                .findFirst()
                .orElseThrow()
                .state();
    }

    @Test
    void aSuspendedRoleStaysStoppedUntilTheSuspensionExpires() throws IOException {
        b.clusters().suspendRole();
        c.clusters().suspendRole(); // has no effect, because c has no role
        a.change(new ClusterChange.Add(fleet.roles("", "c")));
        soon(() -> assertThat(c.driver.running).isPresent());

        assertThat(b.driver.calls).containsExactly("stopped");
        assertThat(b.driver.running).isEmpty();
        assertThat(stateOfB()).isEqualTo(NodeState.STARTING);

        fleet.skip(Clusters.SUSPENSION);
        soon(() -> assertThat(stateOfB()).isEqualTo(NodeState.RUNNING));
    }

    @Test
    void theRoleStartsWithTheAgent() throws IOException {
        b.clusters().suspendRole();
        b.stop();
        b.start();

        soon(() -> assertThat(b.driver.running).isPresent());
    }

    @Test
    void aFailedStopIsReportedAndTheRoleCanBeResumed() throws IOException {
        b.driver.stuck = true;

        assertThatIOException().isThrownBy(b.clusters()::suspendRole).withMessageContaining("still mounted");
        assertThat(stateOfB()).isEqualTo(NodeState.FAILED);

        b.clusters().resumeRole();
        soon(() -> assertThat(stateOfB()).isEqualTo(NodeState.RUNNING));
    }
}
