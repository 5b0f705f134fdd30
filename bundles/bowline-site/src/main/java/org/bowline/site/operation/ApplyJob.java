package org.bowline.site.operation;

import java.util.List;
import java.util.Map;
import org.bowline.api.content.Digest;
import org.bowline.base.application.SiteManifest;
import org.bowline.site.plan.PlannedStep;
import org.bowline.site.plan.SitePackage;
import org.bowline.site.plan.SitePlanner;
import org.bowline.site.targets.JoiningNode;

/**
 * The confirmed plan of a site package, and the current step. Each planned step has the phases {@code START} and
 * {@code AWAIT}. {@code VERIFY} follows the last one, and {@code RECORD} follows that or the first failure.
 *
 * @param source the id of the package
 * @param parts the content items that the steps need
 * @param variables the values of the variables that are not secret
 * @param index the position of the current step
 */
public record ApplyJob(
        String title,
        Digest source,
        List<Digest> parts,
        Map<String, String> variables,
        List<JoiningNode> joining,
        List<PlannedStep> steps,
        int index,
        Phase phase) {
    /** Each phase can be repeated, so another node can continue after a crash. */
    public enum Phase {
        /** Has the target's module start the change, unless that has already happened. */
        START,
        /** Waits for that module, and checks the result. */
        AWAIT,
        /** Checks all targets, including those that needed no step. */
        VERIFY,
        /** Stores the outcome. */
        RECORD
    }

    /** Returns a job at its first step. */
    public static ApplyJob of(SitePackage source, SitePlanner.Draft draft) {
        return new ApplyJob(
                draft.plan().title(),
                source.item().digest(),
                source.manifest().parts().stream()
                        .map(SiteManifest.Part::digest)
                        .toList(),
                draft.answers().values(false),
                draft.joining(),
                draft.steps(),
                0,
                draft.steps().isEmpty() ? Phase.VERIFY : Phase.START);
    }

    PlannedStep current() {
        return steps.get(index);
    }

    ApplyJob at(Phase next) {
        return new ApplyJob(title, source, parts, variables, joining, steps, index, next);
    }

    ApplyJob nextStep() {
        Phase next = index + 1 < steps.size() ? Phase.START : Phase.VERIFY;
        return new ApplyJob(title, source, parts, variables, joining, steps, index + 1, next);
    }

    /** Returns whether the current step or a later one needs a secret that the user has entered. */
    boolean needsSecrets() {
        return phase != Phase.RECORD && steps.stream().skip(index).anyMatch(PlannedStep::usesSecrets);
    }
}
