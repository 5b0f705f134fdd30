package org.bowline.site.operation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.bowline.api.Actor;
import org.bowline.api.RefusedException;
import org.bowline.api.content.Digest;
import org.bowline.api.group.Member;
import org.bowline.base.operation.Outcome;
import org.bowline.base.operation.Run;
import org.bowline.site.FakeTarget;
import org.bowline.site.operation.ApplyJob.Phase;
import org.bowline.site.plan.PlannedStep;
import org.bowline.site.plan.SiteHistory;
import org.bowline.site.targets.Targets;
import org.bowline.testkit.FakeClusters;
import org.bowline.testkit.MemoryGroup;
import org.bowline.testkit.TestHost;
import org.bowline.testkit.TestIdentity;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ApplyStepsTest {
    private final FakeTarget first = new FakeTarget("first", "1");
    private final FakeTarget second = new FakeTarget("second", "2");
    private ApplySteps steps;

    @BeforeEach
    void activate(@TempDir Path data) throws IOException {
        TestIdentity identity = new TestIdentity();
        Member self = new Member(
                identity.id(), identity.key(), TestHost.linkable("a", data).facts(), 0);
        MemoryGroup group = new MemoryGroup(new MemoryGroup.World(), self);
        steps = new ApplySteps(run -> List.of(first, second), new SiteHistory(group), group, Duration.ZERO);
    }

    private static ApplyJob job(Phase phase) {
        PlannedStep step = new PlannedStep("first", "Set first", List.of(), List.of(), "", false, false);
        return new ApplyJob(
                "Apply",
                new Digest(Digest.PREFIX + "0".repeat(64)),
                List.of(),
                Map.of(),
                List.of(),
                List.of(step),
                0,
                phase);
    }

    private Outcome<ApplyJob> perform(Phase phase) throws IOException {
        return steps.perform(Run.of("site-1", "site", Actor.SYSTEM, FakeClusters.ALPHA, job(phase)), () -> {});
    }

    private void assertFails(Phase phase, String reason) throws IOException {
        assertThat(perform(phase)).extracting("failure").asString().contains(reason);
    }

    @Test
    void aRepeatedStartDoesNotChangeTheTargetTwice() throws IOException {
        perform(Phase.START);
        perform(Phase.START);

        assertThat(first.starts).hasSize(1);
        assertThat(second.starts).isEmpty();
    }

    @Test
    void aTargetThatIsStuckCanBeChangedAndItsStepSaysWhatItWaitsFor() throws IOException {
        first.awaited = Optional.of("b has not applied the setting yet");

        perform(Phase.START);

        assertThat(first.starts).hasSize(1);
        assertThatExceptionOfType(RefusedException.class)
                .isThrownBy(() -> perform(Phase.AWAIT))
                .withMessageContaining("b has not applied")
                .matches(refusal -> Targets.isTemporary(refusal.reason()));
    }

    @Test
    void aTargetWithDataIsNotChangedWithoutAReviewOfItsPlan() throws IOException {
        first.hasEarlierData = true;

        assertFails(Phase.START, "needs a review");

        assertThat(first.starts).isEmpty();
    }

    @Test
    void aChangeThatHasFailedFailsItsStepWhetherOrNotItWasRolledBack() throws IOException {
        first.failure = "The pods did not start";
        assertFails(Phase.AWAIT, first.failure);

        first.current = "1";
        assertFails(Phase.AWAIT, first.failure);
    }

    @Test
    void aTargetWithoutAStepMustMatchAndWorkToo() throws IOException {
        first.current = "1";
        assertFails(Phase.VERIFY, "second has changed");

        second.current = "2";
        second.problem = Optional.of("The disk is missing");
        assertThatIOException().isThrownBy(() -> perform(Phase.VERIFY)).withMessage("The disk is missing");

        second.problem = Optional.empty();
        assertThat(perform(Phase.VERIFY)).extracting("state").isEqualTo(job(Phase.RECORD));
    }
}
