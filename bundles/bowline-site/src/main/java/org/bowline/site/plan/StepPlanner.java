package org.bowline.site.plan;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bowline.api.Actor;
import org.bowline.api.Reason;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.api.plan.Plan;
import org.bowline.site.file.SiteRefusals;
import org.bowline.site.targets.Comparison;
import org.bowline.site.targets.Target;
import org.bowline.spi.rest.Role;
import org.jspecify.annotations.Nullable;

/** Adds a step to a plan for each target that has to change. Use an instance for one plan. Blocks like the targets. */
final class StepPlanner {
    private static final int MAX_LOCAL_CHANGES = 20; // lines for one target

    private final Plan.Builder plan;
    private final Function<Target, Baseline> baselines;
    private final Set<String> enteredSecrets;
    private final Role role;
    private final Actor actor;
    private final List<Target> changing = new ArrayList<>();
    private final List<PlannedStep> steps = new ArrayList<>();
    private final Set<String> warnings = new LinkedHashSet<>();
    private final Set<String> unchanged = new LinkedHashSet<>();
    private @Nullable Unsettled unsettled;

    /** A prerequisite that has a problem, which a later target of its kind may yet repair. */
    private record Unsettled(Target target, String problem) {}

    /** @param reviewed false if the plan is only an outline */
    private record Preview(Plan plan, boolean reviewed) {}

    StepPlanner(
            Plan.Builder plan,
            Function<Target, Baseline> baselines,
            Set<String> enteredSecrets,
            Role role,
            Actor actor) {
        this.plan = plan;
        this.baselines = baselines;
        this.enteredSecrets = enteredSecrets;
        this.role = role;
        this.actor = actor;
    }

    /** @throws RefusedException {@code FORBIDDEN} if a step needs a higher role */
    List<PlannedStep> plan(List<Target> targets) throws IOException {
        for (Target target : targets) {
            if (unsettled != null && !unsettled.target().kind().equals(target.kind())) {
                requireSettled();
            }
            try {
                add(target);
            } catch (RefusedException e) {
                if (e.reason().is(Refusal.FORBIDDEN)) {
                    throw e;
                }
                refuse(target, new Plan.Missing("", e.reason()));
            }
        }
        requireSettled();
        changing.forEach(target -> unchanged.remove(target.name()));
        if (!unchanged.isEmpty()) {
            plan.stays(String.join(", ", unchanged));
        }
        warnings.forEach(plan::warning);
        return List.copyOf(steps);
    }

    private void add(Target target) throws IOException {
        if (usesSecrets(target)) {
            target.require(role); // otherwise the comparison would confirm a guess
        }
        Comparison comparison;
        try {
            comparison = target.compare();
        } catch (RefusedException e) {
            addStep(target, outline(target, e), List.of());
            return;
        }
        warnings.addAll(comparison.remarks());
        if (comparison.differs()) {
            target.require(role);
            addStep(target, preview(target), baselines.apply(target).localChanges(comparison));
        } else {
            addUnchanged(target);
        }
    }

    private void addUnchanged(Target target) throws IOException {
        Optional<String> problem = target.problem();
        if (problem.isPresent() && target.isPrerequisite()) {
            unsettled = new Unsettled(target, problem.get());
        } else if (target.isPrerequisite() && target.isBusy()) { // for example after a cancellation
            addWait(target, "An earlier change is still in progress");
        } else {
            problem.ifPresent(warnings::add);
            unchanged.add(target.name());
        }
    }

    /** Refuses the plan unless an earlier step may repair the prerequisite. */
    private void requireSettled() {
        if (unsettled != null && changing.isEmpty()) {
            plan.refuse(new Reason(SiteRefusals.UNSETTLED, unsettled.problem()));
        } else if (unsettled != null) {
            warnings.add(unsettled.problem());
            addWait(unsettled.target(), "The later steps start only if it recovers");
        }
        unsettled = null;
    }

    private void addWait(Target target, String why) {
        Plan waiting = Plan.titled("Wait for " + target.name()).change("", why).build();
        addStep(target, new Preview(waiting, true), List.of());
    }

    private Preview preview(Target target) throws IOException {
        Plan own;
        try {
            own = target.plan(actor);
        } catch (RefusedException e) {
            return outline(target, e);
        }
        boolean resolvable = !own.missing().isEmpty()
                && own.missing().stream().allMatch(missing -> mayBeResolved(target, missing.reason()));
        return resolvable ? outline(target, new RefusedException(own.refused().orElseThrow())) : new Preview(own, true);
    }

    /** Falls back to the outline if an earlier step may remove the refusal, and otherwise throws it. */
    private Preview outline(Target target, RefusedException refusal) throws IOException {
        if (!mayBeResolved(target, refusal.reason())) {
            throw refusal;
        }
        target.require(role);
        if (!refusal.reason().is(Refusal.NO_CLUSTER)) {
            warnings.add(
                    target.name() + " cannot be changed before the earlier steps, and is checked again after them: "
                            + refusal.detail());
        }
        return new Preview(target.outline(), false);
    }

    private boolean mayBeResolved(Target target, Reason refusal) {
        return changing.stream().anyMatch(earlier -> target.mayBeResolvedBy(earlier, refusal));
    }

    private void addStep(Target target, Preview preview, List<String> localChanges) {
        Plan own = preview.plan();
        plan.section(steps.size() + 1 + ". " + own.title()).basedOn(target.id(), own.fingerprint());
        for (Plan.Change change : own.changes()) {
            String subject = Stream.of(change.section(), change.subject())
                    .filter(text -> !text.isEmpty())
                    .collect(Collectors.joining(": "));
            plan.change(subject, change.what(), change.note());
        }
        addLocalChanges(target, localChanges);
        own.warnings().forEach(warning -> warnings.add(target.name() + ": " + warning));
        own.consents().forEach(consent -> plan.consent(consent.name(), target.name() + ": " + consent.what()));
        own.missing().forEach(missing -> refuse(target, missing));
        changing.add(target);
        unsettled = null; // this step has the same problem, and fails unless it repairs it
        steps.add(new PlannedStep(
                target.id(),
                own.title(),
                own.consents().stream().map(Plan.Consent::name).distinct().toList(),
                PlannedStep.risksOf(own),
                PlannedStep.hashOf(localChanges),
                preview.reviewed(),
                usesSecrets(target)));
    }

    private void addLocalChanges(Target target, List<String> changes) {
        changes.stream()
                .limit(MAX_LOCAL_CHANGES)
                .forEach(change ->
                        plan.consent(PackageRules.OVERWRITE, "Local change of " + target.name() + ": " + change));
        if (changes.size() > MAX_LOCAL_CHANGES) {
            plan.consent(
                    PackageRules.OVERWRITE,
                    "%s has %d more local changes".formatted(target.name(), changes.size() - MAX_LOCAL_CHANGES));
        }
        plan.basedOn(PlannedStep.hashOf(changes));
    }

    private void refuse(Target target, Plan.Missing missing) {
        Reason reason = missing.reason();
        String prefix = target.name() + ": ";
        boolean namesTarget =
                reason.detail().startsWith(prefix) || reason.detail().endsWith(" named " + target.name());
        String detail = namesTarget ? reason.detail() : prefix + reason.detail();
        plan.missing(missing.host(), new Reason(reason.refusal(), detail));
    }

    private boolean usesSecrets(Target target) {
        return !Collections.disjoint(target.secrets(), enteredSecrets);
    }
}
