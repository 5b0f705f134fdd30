package org.bowline.rest.auth;

import jakarta.servlet.http.HttpServletRequest;
import java.io.IOException;
import java.time.Clock;
import java.time.temporal.ChronoUnit;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import org.bowline.api.Actor;
import org.bowline.api.RefusedException;
import org.bowline.api.audit.Audit;
import org.bowline.api.audit.AuditEvent;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tells the audit what this module itself decides: who signs in, who is kept out. It outlives the audit's module, or an
 * update of it would sign everybody out; what happens meanwhile waits here. Safe for use by any thread; a record waits
 * for the disk.
 */
@Component(service = SignInAudit.class)
public final class SignInAudit {
    private static final Logger LOG = LoggerFactory.getLogger(SignInAudit.class);
    private static final int MOST_WAITING = 500;

    /**
     * Refusals that are told in a minute, of one action, cause and source. Of those the audit folds what is the same;
     * this is for what is not.
     */
    private static final int MOST_REFUSALS = 60;

    private static final Actor ANONYMOUS = new Actor("anybody", "rest");
    private static final int MOST_NAME = 64; // characters

    @Reference(policy = ReferencePolicy.DYNAMIC, cardinality = ReferenceCardinality.MULTIPLE)
    volatile List<Audit> audits = List.of();

    private final Clock clock;
    private final AuditRateLimiter anonymous;
    private final AuditRateLimiter clients;
    private final Queue<AuditEvent> waiting = new ArrayDeque<>(); // guarded by this

    @Activate // wiring only
    public SignInAudit() {
        this(Clock.systemUTC());
    }

    SignInAudit(Clock clock) {
        this.clock = clock;
        this.anonymous = new AuditRateLimiter(clock, MOST_REFUSALS);
        this.clients = new AuditRateLimiter(clock, MOST_REFUSALS);
    }

    /** Records an action of a user. */
    public void record(AuditEvent event) {
        catchUp();
        List<Audit> there = audits;
        if (there.isEmpty()) {
            keep(event);
        } else {
            there.get(0).record(event);
        }
    }

    /** A change that is audited. */
    public interface AuditedChange {
        /** Makes it, and returns the detail for the audit. */
        String make() throws IOException;
    }

    /** Makes a change, and records that it was done, or why not. */
    public void audited(Actor actor, String action, String subject, AuditedChange change) throws IOException {
        try {
            record(AuditEvent.done(actor, action, clean(subject), change.make()));
        } catch (IOException e) {
            record(AuditEvent.failed(actor, action, clean(subject), e));
            throw e;
        }
    }

    /** Records a refusal that anybody on the LAN can cause. */
    void refusedAnonymous(String action, String subject, RefusedException refused, String source) {
        int held = anonymous.pass(action, refused.refusal().code(), source);
        refused(held, ANONYMOUS, action, subject, refused, ", from " + source);
    }

    /** Records that somebody who is signed in may not do that. */
    void refusedClient(Actor actor, String action, String subject, RefusedException refused) {
        int held = clients.pass(action, refused.refusal().code(), actor.name());
        refused(held, actor, action, subject, refused, "");
    }

    private void refused(int held, Actor actor, String action, String subject, RefusedException refused, String from) {
        if (held < 0) {
            return;
        }
        String more = held == 0 ? "" : "; " + held + " more before it were not written";
        String detail = refused.detail() + from + more;
        record(AuditEvent.refused(
                actor, action, clean(subject), refused.refusal().code(), detail));
    }

    /** Writes what waited for the audit's module, if it is back. */
    void catchUp() {
        List<Audit> there = audits;
        if (there.isEmpty()) {
            return;
        }
        for (AuditEvent event = next(); event != null; event = next()) {
            there.get(0).record(event);
        }
    }

    /** Method and path of a request; the query may hold what is not for a log. */
    static String line(HttpServletRequest request) {
        return request.getMethod() + " " + request.getRequestURI();
    }

    /** What anybody typed, fit for a log: cut, and without anything that is not printable. */
    static String clean(String text) {
        String cut = text.length() > MOST_NAME ? text.substring(0, MOST_NAME) + "…" : text;
        return cut.replaceAll("[^\\p{L}\\p{N}\\p{P}\\p{Sm}\\p{Sc}… ]", "?");
    }

    private synchronized @Nullable AuditEvent next() {
        return waiting.poll();
    }

    private synchronized void keep(AuditEvent event) {
        if (waiting.size() >= MOST_WAITING) {
            LOG.warn(
                    "The audit is away; {} of {} is not recorded",
                    event.action(),
                    event.actor().name());
            return;
        }
        String detail = event.detail() + ", at " + clock.instant().truncatedTo(ChronoUnit.SECONDS);
        waiting.add(
                new AuditEvent(event.actor(), event.action(), event.subject(), event.outcome(), event.cause(), detail));
    }
}
