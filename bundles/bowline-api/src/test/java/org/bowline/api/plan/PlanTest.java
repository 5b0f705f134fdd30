package org.bowline.api.plan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.stream.Stream;
import org.bowline.api.Reason;
import org.bowline.api.Refusal;
import org.bowline.api.RefusalType;
import org.bowline.api.RefusedException;
import org.junit.jupiter.api.Test;

class PlanTest {
    private static final Reason NO_QUORUM = new Reason(Refusal.NO_QUORUM, "b is unreachable");

    private static Plan.Builder restore() {
        return Plan.titled("Restore shop");
    }

    @Test
    void addingWarningsChangesNothingElse() {
        Plan.Builder plan =
                restore().basedOn("1").phrase("shop").refuse(NO_QUORUM).warning("old");
        Plan extended = plan.build().withWarnings(List.of("old", "new"));

        assertThat(extended).isEqualTo(plan.warning("new").build());
    }

    @Test
    void notesAndWarningsDoNotChangeTheFingerprint() {
        Plan shown = restore().change("db", "is restored", "4 min old").build();
        Plan later = restore()
                .change("db", "is restored", "5 min old")
                .warning("2 GiB are free")
                .build();

        assertThat(later.fingerprint()).isEqualTo(shown.fingerprint()).matches("[0-9a-f]{32}");
    }

    @Test
    void everyDifferenceInWhatIsDoneChangesTheFingerprint() {
        Stream<Plan.Builder> plans = Stream.of(
                restore().change("db", "is kept"),
                Plan.titled("Move shop").change("db", "is kept"),
                restore().change("db", "is erased"),
                restore().change("web", "is kept"),
                restore().change("dbis", " kept"),
                restore().section("Volumes").change("db", "is kept"),
                restore().change("db", "is kept").basedOn("1"),
                restore().basedOn("", "db", "is kept"),
                restore().consent("unsigned", "a"),
                restore().consent("unsigned", "b"),
                restore().include(restore().basedOn("1").build()),
                restore().include(restore().basedOn("2").build()));

        assertThat(plans.map(plan -> plan.build().fingerprint())).doesNotHaveDuplicates();
    }

    @Test
    void anIncludedPlanKeepsItsContentAndItsRefusal() {
        Plan part = restore()
                .section("Volumes")
                .change("db", "moves")
                .stays("web")
                .warning("slow")
                .consent("unsigned", "not signed")
                .refuse(NO_QUORUM)
                .build();

        Plan whole = Plan.titled("Remove b").include(part).build();

        assertThat(whole)
                .usingRecursiveComparison()
                .ignoringFields("title", "fingerprint")
                .isEqualTo(part);
    }

    @Test
    void anApprovalAcceptsOnlyTheConfirmedPlan() throws RefusedException {
        Approval approval = Approval.of(restore().basedOn("1").build());
        Plan other = restore().basedOn("2").build();

        approval.check(restore().basedOn("1").build());
        Approval.ANY.check(other);
        assertRefused(approval, other, Refusal.PLAN_CHANGED);
        assertRefused(Approval.ofFingerprint(""), other, Refusal.PLAN_CHANGED);
    }

    @Test
    void consentIsGivenByConfirmingThePlanOrByNamingEveryRisk() throws RefusedException {
        Plan plan = restore().consent("one", "a").consent("two", "b").build();

        Approval.of(plan).check(plan);
        Approval.accepting("two, one,three").check(plan);
        assertRefused(Approval.ANY, plan, Approval.CONSENT_REQUIRED);
        assertRefused(Approval.accepting("one"), plan, Approval.CONSENT_REQUIRED);
        assertRefused(Approval.of(restore().consent("one", "a").build()), plan, Refusal.PLAN_CHANGED);
    }

    @Test
    void aFurtherConditionIsCheckedFirstAndGivesNoConsent() throws RefusedException {
        Plan plan = restore().consent("one", "a").build();
        Approval.Condition met = _ -> {};
        Approval.Condition unmet = _ -> {
            throw new RefusedException(Refusal.PLAN_CHANGED, "The plan has a new risk");
        };

        Approval.accepting("one").requiring(met).check(plan);
        assertRefused(Approval.ANY.requiring(met), plan, Approval.CONSENT_REQUIRED);
        assertRefused(Approval.ANY.requiring(unmet), plan, Refusal.PLAN_CHANGED);
        assertRefused(Approval.of(plan).requiring(unmet), plan, Refusal.PLAN_CHANGED);
    }

    @Test
    void aRefusedPlanReportsItsOwnReason() {
        Plan refused = restore().refuse(NO_QUORUM).build();

        assertRefused(Approval.ANY, refused, Refusal.NO_QUORUM);
        assertRefused(Approval.ofFingerprint("other"), refused, Refusal.NO_QUORUM);
    }

    private static void assertRefused(Approval approval, Plan plan, RefusalType refusal) {
        assertThatThrownBy(() -> approval.check(plan))
                .isInstanceOfSatisfying(
                        RefusedException.class, e -> assertThat(e.refusal()).isEqualTo(refusal));
    }
}
