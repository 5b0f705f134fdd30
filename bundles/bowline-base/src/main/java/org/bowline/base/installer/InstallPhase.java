package org.bowline.base.installer;

import java.util.Locale;

/**
 * How far an order is.
 *
 * <pre>
 * IDLE ──▶ INSTALLING ──▶ GATE ──▶ INSTALLED ──▶ WATCHED
 *               │           │          │
 *               └───────────┴──────────┴──▶ RETURNING ──▶ RETURNED
 *                                               └───────▶ FAILED
 * </pre>
 */
public enum InstallPhase {
    /** Nothing was ever ordered. */
    IDLE,
    /** The features service is at work, or the agent starts from another home. */
    INSTALLING,
    /** It is installed, and must prove to be well. */
    GATE,
    /** It is well, and waits for the verdict, or has it and is watched. */
    INSTALLED,
    /** It was kept, and the watch is over: this is what the agent comes back to from now on. */
    WATCHED,
    /** What was kept last is being put back. */
    RETURNING,
    /** What was kept last is there again. */
    RETURNED,
    /** What was kept last could not be put back: the agent runs what its product brought. */
    FAILED;

    /** Whether the agent must go on with it after a crash. */
    public boolean open() {
        return switch (this) {
            case INSTALLING, GATE, INSTALLED, RETURNING -> true;
            case IDLE, WATCHED, RETURNED, FAILED -> false;
        };
    }

    /** Whether modules may be missing because of the order. */
    public boolean replacesModules() {
        return open() && this != INSTALLED;
    }

    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }

    public static InstallPhase of(String word) {
        return valueOf(word.toUpperCase(Locale.ROOT));
    }
}
