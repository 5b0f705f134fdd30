package org.bowline.site.plan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.bowline.api.Actor;
import org.bowline.api.Reason;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.api.plan.Approval;
import org.bowline.api.plan.Plan;
import org.bowline.base.trust.TrustRule;
import org.bowline.site.FakeTarget;
import org.bowline.site.file.SiteRefusals;
import org.bowline.site.targets.Target;
import org.bowline.spi.rest.Role;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class StepPlannerTest {
    private final FakeTarget first = new FakeTarget("first", "1");
    private final FakeTarget second = new FakeTarget("second", "2");
    private final Plan.Builder plan = Plan.titled("Apply");

    private List<PlannedStep> steps() throws IOException {
        return steps(first, second);
    }

    private List<PlannedStep> steps(Target... targets) throws IOException {
        return new StepPlanner(plan, target -> Baseline.NONE, Set.of(), Role.DEPLOYER, Actor.SYSTEM)
                .plan(List.of(targets));
    }

    @Test
    void eachStepGetsOnlyItsOwnConsents() throws IOException {
        assertThat(steps()).map(PlannedStep::consents).containsExactly(List.of("for-first"), List.of("for-second"));
        assertThat(plan.build().consents()).hasSize(2);
    }

    @Test
    void aTargetThatMatchesNeedsNeitherAStepNorItsRole() throws IOException {
        first.current = "1";
        first.role = Role.ADMIN;

        assertThat(steps()).map(PlannedStep::target).containsExactly("second");
    }

    @Test
    void aStepThatNeedsAHigherRoleForbidsTheWholePlan() {
        second.role = Role.ADMIN;

        assertThatExceptionOfType(RefusedException.class)
                .isThrownBy(this::steps)
                .extracting(RefusedException::refusal)
                .isEqualTo(Refusal.FORBIDDEN);
    }

    @Test
    void aLocalChangeNeedsConsent() throws IOException {
        second.current = "local";

        steps();

        assertThat(plan.build().consents()).map(Plan.Consent::name).contains(PackageRules.OVERWRITE);
    }

    @Test
    void aRefusalThatAnEarlierStepCanResolveLeavesAnUnreviewedStep() throws IOException {
        second.refusal = Optional.of(new Reason(Refusal.NO_CLUSTER, "No cluster"));

        assertThat(steps()).map(PlannedStep::reviewed).containsExactly(true, false);
        assertThat(plan.build().refused()).isEmpty();
    }

    @Test
    void aRefusalNamesItsTargetOnce() throws IOException {
        first.refusal = Optional.of(new Reason(Refusal.NO_CLUSTER, "first: No cluster"));

        steps();

        assertThat(plan.build().refused()).map(Reason::detail).contains("first: No cluster");
    }

    @Test
    void aRefusalOfAnUnknownTargetNamesItOnce() throws IOException {
        first.refusal = Optional.of(new Reason(Refusal.SETTING_UNKNOWN, "There is no setting named first"));

        steps();

        assertThat(plan.build().refused()).map(Reason::detail).contains("There is no setting named first");
    }

    @Test
    void theSameRefusalCountsIfNoEarlierStepChangesAnything() throws IOException {
        first.current = "1";
        second.refusal = Optional.of(new Reason(Refusal.NO_CLUSTER, "No cluster"));

        steps();

        assertThat(plan.build().refused()).map(Reason::refusal).contains(Refusal.NO_CLUSTER);
    }

    @Test
    void aPrerequisiteThatHasFailedRefusesThePlanThoughItMatches() throws IOException {
        first.current = "1";
        first.isPrerequisite = true;
        first.problem = Optional.of("The rollout has stopped");

        steps();

        assertThat(plan.build().refused()).map(Reason::refusal).contains(SiteRefusals.UNSETTLED);
    }

    @Test
    void aLaterTargetOfTheSameKindMayRepairAPrerequisite() throws IOException {
        FakeTarget version = new FakeTarget("kubernetes/version", "");
        version.isPrerequisite = true;
        version.problem = Optional.of("A node has failed");

        assertThat(steps(version, new FakeTarget("kubernetes/parameters", "fixed"), second))
                .map(PlannedStep::target)
                .containsExactly("kubernetes/parameters", "second");
        assertThat(plan.build().refused()).isEmpty();
        assertThat(steps(first, version, second))
                .map(PlannedStep::title)
                .containsExactly("Set first", "Wait for kubernetes/version", "Set second");
    }

    @ParameterizedTest
    @ValueSource(strings = {Target.PRIVILEGES, TrustRule.UNSIGNED})
    void aStepDoesNotAcceptCodeOrAPrivilegeThatThePlanDidNotShow(String consent) throws IOException {
        first.consent = consent;
        Approval approval = steps().get(0).approval();
        approval.check(first.plan(Actor.SYSTEM));

        first.risk = "Another risk";

        assertThatExceptionOfType(RefusedException.class)
                .isThrownBy(() -> approval.check(first.plan(Actor.SYSTEM)))
                .extracting(RefusedException::refusal)
                .isEqualTo(Refusal.PLAN_CHANGED);
    }
}
