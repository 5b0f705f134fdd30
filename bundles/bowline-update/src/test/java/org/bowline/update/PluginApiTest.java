package org.bowline.update;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bowline.update.Fleet.ADMIN;
import static org.bowline.update.Fleet.refused;

import java.nio.file.Path;
import java.util.Set;
import org.bowline.api.Refusal;
import org.bowline.api.content.Digest;
import org.bowline.api.plan.Approval;
import org.bowline.api.plan.Plan;
import org.bowline.api.update.RolloutView;
import org.bowline.testkit.PlanLines;
import org.bowline.update.release.ReleaseBuilder;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests plug-ins that import packages from each other. */
class PluginApiTest {
    @TempDir
    Path base;

    @AutoClose
    private Fleet fleet;

    private Fleet.Node leader;
    private int sequence;

    @BeforeEach
    void installAProviderAndItsConsumer() throws Exception {
        fleet = new Fleet(base);
        leader = fleet.host("edge-1");
        fleet.awaitUpToDate(leader);
        roll(plugin("provider", "p.api;version=1.0", ""));
        roll(plugin("consumer", "c.api", "p.api;version=\"[1.0,2)\",org.slf4j,java.io,x;resolution:=optional"));
    }

    private Digest plugin(String name, String exports, String imports) {
        String version = "1.0." + ++sequence;
        byte[] jar = ReleaseBuilder.jar(name, version, "Export-Package", exports, "Import-Package", imports);
        return fleet.share(new ReleaseBuilder(version, sequence).feature(name, version, "", name, version, jar));
    }

    private void roll(Digest release) throws Exception {
        leader.updates().start(release, 0, ADMIN);
        leader.awaitRollout(RolloutView.State.DONE);
    }

    @Test
    void updateAndRollbackPlansListAllModulesThatRestart() throws Exception {
        roll(plugin("bystander", "", "org.slf4j"));
        roll(plugin("another", "", "c.api"));
        Digest next = plugin("provider", "p.api;version=1.1", "");

        Plan plan = leader.updates().plan(next, Set.of());
        roll(next);

        assertThat(PlanLines.of(plan, "")).contains("Also restarts: another, consumer");
        assertThat(PlanLines.of(plan, "")).contains("Grade: warm");
        assertThat(PlanLines.of(leader.updates().planRollBack(), "")).contains("Also restarts: another, consumer");
        assertThat(PlanLines.of(leader.updates().planRemoval("another"), "")).contains("Grade: hot");
    }

    @Test
    void aReleaseWithUnresolvableImportsIsRefused() throws Exception {
        for (String imports : new String[] {"q.api", "p.api;version=1.1"}) {
            Digest release = plugin("another", "", imports);

            assertThat(leader.updates().plan(release, Set.of()).refused()).isPresent();
            assertThat(refused(Refusal.RELEASE_UNFIT, () -> roll(release)).detail())
                    .contains("another", ".api");
        }
    }

    @Test
    void anImportedPackageCannotBeRemoved() throws Exception {
        Digest incompatible = plugin("provider", "p.api;version=2.0", "");

        assertThat(refused(Refusal.RELEASE_UNFIT, () -> roll(incompatible)).detail())
                .contains("consumer", "p.api", "provider");
        assertThat(leader.updates().planRemoval("provider").refused()).isPresent();
        refused(Refusal.RELEASE_UNFIT, () -> leader.updates().remove("provider", Approval.ANY, ADMIN));
        assertThat(leader.updates().planRemoval("consumer").refused()).isEmpty();
    }
}
