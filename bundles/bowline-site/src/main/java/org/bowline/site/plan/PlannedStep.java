package org.bowline.site.plan;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.api.plan.Approval;
import org.bowline.api.plan.Plan;
import org.bowline.base.trust.TrustRule;
import org.bowline.site.targets.Comparison;
import org.bowline.site.targets.Target;

/**
 * A change that the user has confirmed. Its module plans it again when its turn has come.
 *
 * @param target see {@link Target#id}
 * @param consents the names of the consents that the plan listed for it
 * @param risks a hash of each of those consents that allows code or a privilege
 * @param localChanges a hash of the local changes that the plan listed for it
 * @param reviewed whether the plan included the module's own plan
 * @param usesSecrets whether it needs a secret that the user has entered
 */
public record PlannedStep(
        String target,
        String title,
        List<String> consents,
        List<String> risks,
        String localChanges,
        boolean reviewed,
        boolean usesSecrets) {
    /** The consents that apply only to the cases that the plan listed. */
    private static final Set<String> EXACT = Set.of(Target.PRIVILEGES, TrustRule.UNSIGNED);

    public PlannedStep {
        consents = List.copyOf(consents);
        risks = List.copyOf(risks);
    }

    static List<String> risksOf(Plan plan) {
        return plan.consents().stream()
                .filter(consent -> EXACT.contains(consent.name()))
                .map(consent -> Baseline.hash(consent.what()))
                .toList();
    }

    /**
     * Returns the approval for the step. Since the user has seen the plan, an upload may have changed the image that a
     * tag refers to, and an earlier step may have caused a chart to ask for more privileges. The approval refuses a
     * plan with such a change. The step is still retried, because a failed check of a chart's pods asks for a consent
     * too.
     */
    public Approval approval() {
        return Approval.accepting(String.join(",", consents)).requiring(this::checkRisks);
    }

    private void checkRisks(Plan now) throws RefusedException {
        Optional<Plan.Consent> unseen =
                now.consents().stream().filter(this::isNew).findFirst();
        if (unseen.isPresent()) {
            throw new RefusedException(
                    Refusal.PLAN_CHANGED,
                    "The step needs a consent that the plan did not show: "
                            + unseen.get().what());
        }
    }

    /** An outline cannot list the privileges, so it has asked for all of them. */
    private boolean isNew(Plan.Consent consent) {
        boolean coveredByOutline = !reviewed && consent.name().equals(Target.PRIVILEGES);
        return EXACT.contains(consent.name()) && !coveredByOutline && !risks.contains(Baseline.hash(consent.what()));
    }

    static String hashOf(List<String> localChanges) {
        return Baseline.hash(String.join("\n", localChanges));
    }

    /** Returns why the step must not start, because it would now do something that the plan did not show. */
    public Optional<String> objection(Comparison now, Baseline baseline) {
        List<String> local = baseline.localChanges(now);
        if (!local.isEmpty() && !hashOf(local).equals(localChanges)) {
            return Optional.of("It would overwrite a local change that the plan did not show");
        }
        if (now.needsReview() && !reviewed) {
            return Optional.of("The application is installed or has data, so its complete plan needs a review");
        }
        return Optional.empty();
    }
}
