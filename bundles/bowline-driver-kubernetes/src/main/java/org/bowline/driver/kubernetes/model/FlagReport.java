package org.bowline.driver.kubernetes.model;

import java.util.Objects;
import org.bowline.api.DisplayName;

/**
 * How far a node is with a change of the {@link ComponentFlags}.
 *
 * @param fingerprint identifies the desired flags
 * @param cause why the flags were reverted; otherwise empty
 */
public record FlagReport(int fingerprint, Stage stage, String cause) {
    /** What to do about reverted flags. */
    public static final String FIX =
            "Correct or remove the flags in the cluster's settings, or with cluster:configure.";

    private static final int MAX_CAUSE = 200; // characters

    /** The stages of a node. */
    public enum Stage {
        /** The node still runs with its previous flags. */
        WAITING,
        /**
         * The node runs with the new flags, and will revert them if it does not work. Or it is returning from a trial
         * of earlier ones.
         */
        TRYING,
        APPLIED,
        REVERTED
    }

    public FlagReport {
        Objects.requireNonNull(stage);
        cause = cause.isEmpty() ? "" : DisplayName.sanitise(cause, MAX_CAUSE);
    }
}
