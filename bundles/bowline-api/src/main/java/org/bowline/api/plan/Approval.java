package org.bowline.api.plan;

import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.bowline.api.Refusal;
import org.bowline.api.RefusalType;
import org.bowline.api.RefusedException;

/**
 * Identifies the plan that a user confirmed. A method that takes an approval plans again, calls {@link #check}, and
 * then executes the decisions from which that plan was built. Immutable.
 *
 * <p>A user who confirms a displayed plan gives all its {@linkplain Plan#consents consents}. A caller that has not seen
 * the plan gives only those that it names, and can restrict them with a {@linkplain #requiring further condition}.
 */
public final class Approval {
    /** Accepts any plan that needs no consent. Used by the agent's own actions. */
    public static final Approval ANY = new Approval(plan -> checkConsents(plan, Set.of()));

    /** The plan needs a consent that the caller has not given. */
    public static final RefusalType CONSENT_REQUIRED = RefusalType.of(
            "consent-required",
            409,
            "The plan needs explicit consent",
            "Review the plan and confirm it. In a script, name the consents with --accept, or with the REST parameter"
                    + " accept.");

    private final Condition condition;

    /** Decides whether a plan is approved. It may be called on any thread and with locks held, so it must not block. */
    @FunctionalInterface
    public interface Condition {
        /** @throws RefusedException if the plan is not approved */
        void check(Plan plan) throws RefusedException;
    }

    private Approval(Condition condition) {
        this.condition = condition;
    }

    /** Accepts any plan that needs no consents other than these, whose names are separated by commas. */
    public static Approval accepting(String names) {
        Set<String> accepted =
                Arrays.stream(names.split(",")).map(String::strip).collect(Collectors.toSet());
        return new Approval(plan -> checkConsents(plan, accepted));
    }

    /** Accepts only plans that do the same as this one. */
    public static Approval of(Plan plan) {
        return ofFingerprint(plan.fingerprint());
    }

    /** Accepts only plans with this fingerprint. An empty or malformed fingerprint matches no plan. */
    public static Approval ofFingerprint(String fingerprint) {
        return new Approval(plan -> checkFingerprint(plan, fingerprint));
    }

    /** Accepts only those of this approval's plans that also meet a condition, which is checked first. */
    public Approval requiring(Condition further) {
        return new Approval(plan -> {
            further.check(plan);
            condition.check(plan);
        });
    }

    /**
     * Checks that the plan may be executed.
     *
     * @throws RefusedException the plan's own refusal if it has one; otherwise {@code PLAN_CHANGED} if it is not the
     *     confirmed plan, {@link #CONSENT_REQUIRED}, or the refusal of a {@linkplain #requiring further condition}
     */
    public void check(Plan current) throws RefusedException {
        RefusedException.throwIf(current.refused());
        condition.check(current);
    }

    private static void checkFingerprint(Plan current, String fingerprint) throws RefusedException {
        if (!fingerprint.equals(current.fingerprint())) {
            throw new RefusedException(
                    Refusal.PLAN_CHANGED,
                    "The plan \"" + current.title() + "\" differs from the confirmed plan, so nothing was changed");
        }
    }

    private static void checkConsents(Plan current, Set<String> accepted) throws RefusedException {
        List<Plan.Consent> lacking = current.consents().stream()
                .filter(consent -> !accepted.contains(consent.name()))
                .toList();
        if (!lacking.isEmpty()) {
            String names = lacking.stream().map(Plan.Consent::name).distinct().collect(Collectors.joining(","));
            String risks = lacking.stream().map(Plan.Consent::what).collect(Collectors.joining("; "));
            throw new RefusedException(CONSENT_REQUIRED, "The request does not accept \"" + names + "\": " + risks);
        }
    }
}
