package org.bowline.api;

/**
 * Who asked for a change. The log and the audit keep it with every change.
 *
 * @param name the signed-in user, or {@code system} where the agent acts by itself
 * @param via how the request came in: {@code rest}, {@code shell} or {@code system}
 */
public record Actor(String name, String via) {
    /** The agent itself: a renewal, a timeout, a reconciliation. */
    public static final Actor SYSTEM = new Actor("system", "system");

    public Actor {
        if (name.isBlank() || name.length() > 128) {
            throw new IllegalArgumentException(
                    "the actor name has " + name.length() + " characters, expected 1 to 128");
        }
        if (via.isBlank()) {
            throw new IllegalArgumentException("the actor's 'via' must not be blank");
        }
        name = UntrustedText.wellFormed(name);
        via = UntrustedText.wellFormed(via);
    }
}
