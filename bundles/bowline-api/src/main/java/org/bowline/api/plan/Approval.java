package org.bowline.api.plan;

import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.bowline.api.Refusal;
import org.bowline.api.RefusalType;
import org.bowline.api.RefusedException;
import org.jspecify.annotations.Nullable;

/**
 * Identifies the plan that a user confirmed. A method that takes an approval plans again, calls {@link #check}, and
 * then executes the decisions from which that plan was built. Immutable.
 *
 * <p>A user who confirms a displayed plan gives all its {@linkplain Plan#consents consents}. A caller that has not seen
 * the plan gives only those that it names.
 */
public final class Approval {
    /** Accepts any plan that needs no consent. Used by the agent's own actions. */
    public static final Approval ANY = new Approval(null, Set.of());

    /** The plan needs a consent that the caller has not given. */
    public static final RefusalType CONSENT_REQUIRED = RefusalType.of(
            "consent-required",
            409,
            "The plan needs explicit consent",
            "Review the plan and confirm it. In a script, name the consents with --accept, or with the REST parameter"
                    + " accept.");

    private final @Nullable String fingerprint;
    private final Set<String> accepted;

    private Approval(@Nullable String fingerprint, Set<String> accepted) {
        this.fingerprint = fingerprint;
        this.accepted = accepted;
    }

    /** Accepts any plan that needs no consents other than these, whose names are separated by commas. */
    public static Approval accepting(String names) {
        Set<String> accepted =
                Arrays.stream(names.split(",")).map(String::strip).collect(Collectors.toSet());
        return new Approval(null, accepted);
    }

    /** Accepts only plans that do the same as this one. */
    public static Approval of(Plan plan) {
        return ofFingerprint(plan.fingerprint());
    }

    /** Accepts only plans with this fingerprint. An empty or malformed fingerprint matches no plan. */
    public static Approval ofFingerprint(String fingerprint) {
        return new Approval(fingerprint, Set.of());
    }

    /**
     * Checks that the plan may be executed.
     *
     * @throws RefusedException the plan's own refusal if it has one; otherwise {@code PLAN_CHANGED} if it is not the
     *     confirmed plan, or {@link #CONSENT_REQUIRED}
     */
    public void check(Plan current) throws RefusedException {
        RefusedException.throwIf(current.refused());
        if (fingerprint == null) {
            checkConsents(current);
        } else if (!fingerprint.equals(current.fingerprint())) {
            throw new RefusedException(
                    Refusal.PLAN_CHANGED,
                    "The plan \"" + current.title() + "\" differs from the confirmed plan, so nothing was changed");
        }
    }

    private void checkConsents(Plan current) throws RefusedException {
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
