package org.bowline.api.plan;

import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.jspecify.annotations.Nullable;

/**
 * Identifies the plan that a user confirmed. A method that takes an approval plans again, calls {@link #check}, and
 * then executes the decisions from which that plan was built. Immutable.
 */
public final class Approval {
    /** Accepts any plan. Used by the agent's own actions, and by REST clients that send no fingerprint. */
    public static final Approval ANY = new Approval(null);

    private final @Nullable String fingerprint;

    private Approval(@Nullable String fingerprint) {
        this.fingerprint = fingerprint;
    }

    /** Accepts only plans that do the same as this one. */
    public static Approval of(Plan plan) {
        return new Approval(plan.fingerprint());
    }

    /** Accepts only plans with this fingerprint. An empty or malformed fingerprint matches no plan. */
    public static Approval ofFingerprint(String fingerprint) {
        return new Approval(fingerprint);
    }

    /**
     * Checks that the plan may be executed.
     *
     * @throws RefusedException the plan's own refusal if it has one; otherwise {@code PLAN_CHANGED} if it is not the
     *     confirmed plan
     */
    public void check(Plan current) throws RefusedException {
        RefusedException.throwIf(current.refused());
        if (fingerprint != null && !fingerprint.equals(current.fingerprint())) {
            throw new RefusedException(
                    Refusal.PLAN_CHANGED,
                    "The plan \"" + current.title() + "\" differs from the confirmed plan, so nothing was changed");
        }
    }
}
