package org.bowline.api.audit;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.io.IOException;
import org.bowline.api.Actor;
import org.bowline.api.RefusedException;

/**
 * A record of a successful, refused or failed action. An event must never contain any part of a secret, such as a
 * token, password, key or setup code.
 *
 * @param actor who requested the action
 * @param action the action name in the form {@code module.verb}, such as {@code link.join} or {@code session.open}
 * @param subject the target, such as a host id, a digest or a user name; empty for this host
 * @param outcome the outcome of the action
 * @param cause the refusal code, such as {@code token-expired}; empty unless the action was refused
 * @param detail a one-sentence, human-readable description
 */
public record AuditEvent(Actor actor, String action, String subject, Outcome outcome, String cause, String detail) {
    /** The maximum length of the detail in characters. A longer detail is truncated. */
    public static final int MAX_DETAIL = 500;

    public AuditEvent {
        if (!action.matches("[a-z]+(\\.[a-z-]+)+")) {
            throw new IllegalArgumentException("invalid audit action " + action + ", expected module.verb");
        }
        detail = detail.length() > MAX_DETAIL ? detail.substring(0, MAX_DETAIL) : detail;
    }

    /** The outcome of an action. */
    public enum Outcome {
        /** The action succeeded. */
        @JsonProperty("done")
        DONE,
        /** A rule prevented the action, and nothing was changed. */
        @JsonProperty("refused")
        REFUSED,
        /** The action failed with an unexpected error. */
        @JsonProperty("failed")
        FAILED
    }

    /** Creates an event for a successful action. */
    public static AuditEvent done(Actor actor, String action, String subject, String detail) {
        return new AuditEvent(actor, action, subject, Outcome.DONE, "", detail);
    }

    /** Creates an event for a refused or failed action, depending on the type of the exception. */
    public static AuditEvent failed(Actor actor, String action, String subject, IOException failure) {
        return failure instanceof RefusedException refused
                ? refused(actor, action, subject, refused.refusal().code(), refused.detail())
                : new AuditEvent(actor, action, subject, Outcome.FAILED, "", failure.toString());
    }

    /** Creates an event for a refused action. */
    public static AuditEvent refused(Actor actor, String action, String subject, String cause, String detail) {
        return new AuditEvent(actor, action, subject, Outcome.REFUSED, cause, detail);
    }
}
