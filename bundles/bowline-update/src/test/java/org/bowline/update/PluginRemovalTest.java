package org.bowline.update;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bowline.update.Fleet.ADMIN;
import static org.bowline.update.Fleet.CONTENT_NEXT;
import static org.bowline.update.Fleet.refused;

import java.nio.file.Path;
import java.util.List;
import org.bowline.api.Refusal;
import org.bowline.api.plan.Approval;
import org.bowline.api.update.RolloutView;
import org.bowline.testkit.PlanLines;
import org.bowline.update.release.ReleaseBuilder;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PluginRemovalTest {
    @TempDir
    Path base;

    private Fleet fleet;
    private Fleet.Node leader;
    private Fleet.Node follower;

    @BeforeEach
    void begin() throws Exception {
        fleet = new Fleet(base);
        List<Fleet.Node> group = fleet.group("edge-1", "edge-2");
        leader = group.get(0);
        follower = group.get(1);
        fleet.awaitUpToDate(leader);
    }

    @AfterEach
    void end() {
        fleet.close();
    }

    private void roll(ReleaseBuilder release) throws Exception {
        leader.updates().start(fleet.share(release), 0, ADMIN);
        awaitDone();
    }

    private void awaitDone() {
        leader.awaitRollout(RolloutView.State.DONE);
    }

    @Test
    void removingAPluginKeepsLaterUpdatesAndCanBeRolledBack() throws Exception {
        roll(new ReleaseBuilder("1.0.0", 1).module("acme-plugin", "1.0.0"));
        roll(new ReleaseBuilder("0.1.1", 2).module("bowline-content", "0.1.1"));
        assertThat(PlanLines.of(leader.updates().planRemoval("acme-plugin"), "Modules"))
                .singleElement()
                .asString()
                .contains("acme-plugin", "-> removed");

        leader.updates().remove("acme-plugin", Approval.ANY, ADMIN);
        awaitDone();

        assertThat(follower.installer.features()).isEqualTo(CONTENT_NEXT);
        assertThat(leader.view().history().get(0).title()).isEqualTo("removal of acme-plugin");
        assertThat(refused(Refusal.PLUGIN_UNKNOWN, () -> leader.updates().remove("acme-plugin", Approval.ANY, ADMIN))
                        .detail())
                .endsWith("installed: bowline-content");
        leader.updates().rollBack(Approval.ANY, ADMIN);
        awaitDone();
        assertThat(follower.installer.features()).contains("acme-plugin/1.0.0");
        assertThat(leader.updates().planRollBack().title()).isEqualTo("Roll back bowline 0.1.1");
    }

    @Test
    void aRemovalThatFailsOnTheFirstHostEndsLikeAnyOtherRollout() throws Exception {
        roll(new ReleaseBuilder("1.0.0", 1).module("acme-plugin", "1.0.0"));
        follower.installer.gate("another plug-in needs it");

        leader.updates().remove("acme-plugin", Approval.ANY, ADMIN);

        leader.awaitRollout(RolloutView.State.ENDED);
        assertThat(leader.installer.features()).contains("acme-plugin/1.0.0");
    }

    @Test
    void aPluginThatCannotBeRolledBackCannotBeRemoved() throws Exception {
        roll(new ReleaseBuilder("1.0.0", 1).module("acme-plugin", "1.0.0").noWayBack());

        refused(Refusal.NO_WAY_BACK, () -> leader.updates().remove("acme-plugin", Approval.ANY, ADMIN));
        refused(Refusal.USE_THE_LEADER, () -> follower.updates().remove("acme-plugin", Approval.ANY, ADMIN));
    }
}
