package org.bowline.site.plan;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.bowline.api.Actor;
import org.bowline.api.plan.Approval;
import org.bowline.api.plan.Plan;
import org.bowline.site.targets.Comparison;
import org.bowline.site.targets.Target;

/**
 * A change that the user has confirmed. Its module plans it again when its turn has come.
 *
 * @param target see {@link Target#id}
 * @param consents the names of the consents that the plan listed for it
 * @param privileges a hash of each privilege among those consents
 * @param localChanges a hash of the local changes that the plan listed for it
 * @param reviewed whether the plan included the module's own plan
 * @param usesSecrets whether it needs a secret that the user has entered
 */
public record PlannedStep(
        String target,
        String title,
        List<String> consents,
        List<String> privileges,
        String localChanges,
        boolean reviewed,
        boolean usesSecrets) {
    public PlannedStep {
        consents = List.copyOf(consents);
        privileges = List.copyOf(privileges);
    }

    static List<String> privilegesOf(Plan plan) {
        return plan.consents().stream()
                .filter(consent -> consent.name().equals(Target.PRIVILEGES))
                .map(consent -> Baseline.hash(consent.what()))
                .toList();
    }

    /** Returns the approval for the step. After an earlier step, a chart can ask for more than the user has seen. */
    public Approval approval(Target own, Actor actor) throws IOException {
        List<String> accepted = new ArrayList<>(consents);
        if (reviewed && !privileges.isEmpty() && !privileges.containsAll(privilegesOf(own.plan(actor)))) {
            accepted.remove(Target.PRIVILEGES);
        }
        return Approval.accepting(String.join(",", accepted));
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
