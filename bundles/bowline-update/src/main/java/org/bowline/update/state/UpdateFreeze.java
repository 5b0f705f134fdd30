package org.bowline.update.state;

/** Prevents rollouts from starting or continuing. Stored under {@link #KEY}; the entry records the user and time. */
public record UpdateFreeze(String reason) {
    public static final String KEY = "freeze";
}
