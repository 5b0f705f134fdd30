package org.bowline.base.installer;

import java.util.Locale;

/**
 * The phase of an install request.
 *
 * <pre>
 * IDLE ──▶ INSTALLING ──▶ GATE ──▶ INSTALLED ──▶ WATCHED
 *               │           │          │
 *               └───────────┴──────────┴──▶ RETURNING ──▶ RETURNED
 *                                               └───────▶ FAILED
 * </pre>
 */
public enum InstallPhase {
    /** No installation has ever been requested. */
    IDLE,
    /** Karaf is installing the features, or the agent is restarting from a new installation directory. */
    INSTALLING,
    /** The features are installed and must pass the health gate. */
    GATE,
    /** The health gate was passed. The installer is waiting for the verdict or monitoring the accepted update. */
    INSTALLED,
    /** The update was accepted and monitoring has finished. The update is now the fallback for future rollbacks. */
    WATCHED,
    /** The installer is rolling back to the fallback set. */
    RETURNING,
    /** The rollback to the fallback set is complete. */
    RETURNED,
    /** The rollback failed, so the agent runs the features that it was shipped with. */
    FAILED;

    /** Returns whether the request is unfinished and must be resumed after a crash. */
    public boolean isUnfinished() {
        return switch (this) {
            case INSTALLING, GATE, INSTALLED, RETURNING -> true;
            case IDLE, WATCHED, RETURNED, FAILED -> false;
        };
    }

    /** Returns whether modules may be unavailable in this phase. */
    public boolean replacesModules() {
        return isUnfinished() && this != INSTALLED;
    }

    public String label() {
        return name().toLowerCase(Locale.ROOT);
    }

    public static InstallPhase of(String word) {
        return valueOf(word.toUpperCase(Locale.ROOT));
    }
}
