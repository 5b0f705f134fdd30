package org.bowline.api;

/**
 * Identifies who requested a change. The replicated log and the audit log record the actor of every change.
 *
 * @param name the signed-in user, or {@code system} for the agent's own actions
 * @param via the source of the request: {@code rest}, {@code shell}, {@code site-package} or {@code system}
 */
public record Actor(String name, String via) {
    /** The agent itself, for automatic actions such as renewals, timeouts and reconciliation. */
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
