package org.bowline.applications.plan;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.util.Map;
import java.util.Set;
import org.bowline.api.MemoryBudget;
import org.bowline.api.Reason;
import org.bowline.applications.helm.Rendered;
import org.bowline.applications.helm.Revision;
import org.bowline.applications.model.Action;
import org.bowline.applications.model.ApplicationPlan;
import org.bowline.applications.model.ApplicationPlan.Difference;
import org.bowline.applications.model.ApplicationRefusals;
import org.bowline.applications.model.ReleaseName;
import org.bowline.applications.values.Values;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class PlanTest {
    @AutoClose
    private static final MemoryBudget BUDGET = MemoryBudget.open("The input");

    private static final long MB = 1_000_000;
    private static final String WORKLOADS = """
            {kind: StatefulSet, metadata: {name: db}, spec: {template: {spec: {containers: [{image: "db:1"}]}}}}
            ---
            {kind: Deployment, metadata: {name: web}, spec: {replicas: %d, template: {spec: {containers: [{image: "%s"}]}}}}
            """;

    private final PlanBuilder builder = new PlanBuilder(
            Action.UPGRADE,
            new ReleaseName("shop", "shop"),
            new Revision(1, "shop", "1.0.0", "", "", Values.NONE, rendered(2, "web:1")));

    private static Rendered rendered(int replicas, String image) {
        try {
            return Rendered.parse(new StringReader(WORKLOADS.formatted(replicas, image)), "shop", BUDGET);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private ApplicationPlan plan(Rendered to) {
        return builder.build("1.1.0", "", Values.NONE, to);
    }

    @Test
    void onlyTheWorkloadWhoseImageChangesIsRestarted() {
        ApplicationPlan plan = plan(rendered(2, "web:2"));

        assertThat(plan.images()).containsExactly(new Difference("docker.io/library/web", "1", "2"));
        assertThat(plan.restarts()).containsExactly("Deployment web");
    }

    @Test
    void scalingRestartsNothing() {
        assertThat(plan(rendered(3, "web:1")).restarts()).isEmpty();
    }

    @Test
    void aFullDiskOnANodeThatRunsTheApplicationRefusesThePlan() {
        ImageCheck.checkSpace(builder, 100 * MB, Map.of("a", 60 * MB, "b", 9000 * MB), Set.of("a"));

        Reason refused = plan(Rendered.NONE).refused().orElseThrow();
        assertThat(refused.refusal()).isEqualTo(ApplicationRefusals.DISK_FULL);
        assertThat(refused.detail()).startsWith("a ");
    }

    @Test
    void aFullDiskOnAnotherNodeIsAWarning() {
        ImageCheck.checkSpace(builder, 100 * MB, Map.of("a", 60 * MB, "b", 9000 * MB), Set.of("b"));

        assertThat(plan(Rendered.NONE).refused()).isEmpty();
        assertThat(plan(Rendered.NONE).warnings()).hasSize(1);
    }
}
