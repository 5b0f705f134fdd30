package org.bowline.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.util.Map;
import java.util.Optional;
import org.bowline.api.cluster.Clusters;
import org.bowline.api.cluster.NodeRole;
import org.bowline.api.group.Group;
import org.junit.jupiter.api.Test;

/** A new cluster's secret is not affected by what happened to the group before. */
class FirstSecretTest extends FiveHosts {
    @Test
    void anEarlierTakeoverIsNoReasonToReplaceIt() throws IOException {
        a.stop();
        b.group.loseLeader(Optional.of(Group.LEADER_LOST_TIMEOUT));
        b.group.takeOver(TestAgent.ADMIN);

        b.create(Map.of(b.id(), NodeRole.CONTROL_PLANE));

        assertThat(RotationScenario.stored(b).rotation().generation())
                .isEqualTo(b.group.view().generation())
                .isGreaterThan(1);
    }

    @Test
    void anEarlierRestoreDoesNotDiscardIt() throws IOException {
        Files.writeString(base.resolve("a").resolve(Clusters.DISCARD_SECRET), "earlier.secret\n");

        a.create(fleet.roles("a", "d"));

        fleet.awaitRunning("a", "d");
    }
}
