package org.bowline.api.audit;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.io.IOException;
import org.bowline.api.Actor;
import org.bowline.api.RefusedException;

/**
 * Something that was done, or was asked for and refused. Never holds a secret: no token, password, key or setup code,
 * not even in part.
 *
 * @param actor who asked for it
 * @param action what, as module and verb: {@code link.join}, {@code leader.start}, {@code session.open}
 * @param subject on what: a host id, a digest, a user's name; empty if on this host itself
 * @param outcome how it ended
 * @param cause the refusal's code, such as {@code token-expired}; empty if it was done
 * @param detail one sentence for people
 */
public record AuditEvent(Actor actor, String action, String subject, Outcome outcome, String cause, String detail) {
    /** Characters that a detail may have; what is longer is cut. */
    public static final int MOST_DETAIL = 500;

    public AuditEvent {
        if (!action.matches("[a-z]+(\\.[a-z-]+)+")) {
            throw new IllegalArgumentException("invalid audit action " + action + ", expected module.verb");
        }
        detail = detail.length() > MOST_DETAIL ? detail.substring(0, MOST_DETAIL) : detail;
    }

    /** How it ended. */
    public enum Outcome {
        /** It was done. */
        @JsonProperty("done")
        DONE,
        /** It was refused by a rule, and nothing was changed. */
        @JsonProperty("refused")
        REFUSED,
        /** It failed, for a reason that is no rule. */
        @JsonProperty("failed")
        FAILED
    }

    /** Something that was done. */
    public static AuditEvent done(Actor actor, String action, String subject, String detail) {
        return new AuditEvent(actor, action, subject, Outcome.DONE, "", detail);
    }

    /** Something that was refused or failed, by what it threw. */
    public static AuditEvent failed(Actor actor, String action, String subject, IOException why) {
        return why instanceof RefusedException refused
                ? refused(actor, action, subject, refused.refusal().code(), refused.detail())
                : new AuditEvent(actor, action, subject, Outcome.FAILED, "", why.toString());
    }

    /** Something that was refused. */
    public static AuditEvent refused(Actor actor, String action, String subject, String cause, String detail) {
        return new AuditEvent(actor, action, subject, Outcome.REFUSED, cause, detail);
    }
}
