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
 * Writes this module's own events, such as sign-ins and refusals, to the audit log. The audit module is an optional
 * dependency, because updating it would otherwise sign everyone out. Events are queued while it is unavailable.
 * Thread-safe; recording blocks on disk I/O.
 */
@Component(service = SignInAudit.class)
public final class SignInAudit {
    private static final Logger LOG = LoggerFactory.getLogger(SignInAudit.class);
    private static final int MAX_QUEUED = 500;

    /**
     * The maximum number of refusals recorded per minute for each action, cause and source. The audit log already
     * merges identical refusals, so this limit matters only for refusals that differ.
     */
    private static final int MAX_REFUSALS = 60;

    private static final Actor ANONYMOUS = new Actor("anybody", "rest");
    private static final int MAX_NAME = 64; // characters

    @Reference(policy = ReferencePolicy.DYNAMIC, cardinality = ReferenceCardinality.MULTIPLE)
    volatile List<Audit> audits = List.of();

    private final Clock clock;
    private final AuditRateLimiter anonymous;
    private final AuditRateLimiter clients;
    private final Queue<AuditEvent> queue = new ArrayDeque<>(); // guarded by this

    @Activate // wiring only
    public SignInAudit() {
        this(Clock.systemUTC());
    }

    SignInAudit(Clock clock) {
        this.clock = clock;
        this.anonymous = new AuditRateLimiter(clock, MAX_REFUSALS);
        this.clients = new AuditRateLimiter(clock, MAX_REFUSALS);
    }

    /** Records an action performed by a user. */
    public void record(AuditEvent event) {
        catchUp();
        List<Audit> available = audits;
        if (available.isEmpty()) {
            enqueue(event);
        } else {
            available.get(0).record(event);
        }
    }

    /** A change that is audited. */
    public interface AuditedChange {
        /** Performs the change and returns the detail for the audit record. */
        String perform() throws IOException;
    }

    /** Performs a change and records whether it succeeded or why it failed. */
    public void audited(Actor actor, String action, String subject, AuditedChange change) throws IOException {
        try {
            record(AuditEvent.done(actor, action, clean(subject), change.perform()));
        } catch (IOException e) {
            record(AuditEvent.failed(actor, action, clean(subject), e));
            throw e;
        }
    }

    /** Records that an anonymous client was refused. Anyone on the LAN can trigger such a refusal. */
    void refusedAnonymous(String action, String subject, RefusedException refused, String source) {
        int suppressed = anonymous.pass(action, refused.refusal().code(), source);
        refused(suppressed, ANONYMOUS, action, subject, refused, ", from " + source);
    }

    /** Records that an authenticated client was refused. */
    void refusedClient(Actor actor, String action, String subject, RefusedException refused) {
        int suppressed = clients.pass(action, refused.refusal().code(), actor.name());
        refused(suppressed, actor, action, subject, refused, "");
    }

    private void refused(
            int suppressed, Actor actor, String action, String subject, RefusedException refused, String from) {
        if (suppressed < 0) {
            return;
        }
        String more = suppressed == 0 ? "" : "; " + suppressed + " earlier refusals were not recorded";
        String detail = refused.detail() + from + more;
        record(AuditEvent.refused(
                actor, action, clean(subject), refused.refusal().code(), detail));
    }

    /** Writes any queued events if the audit module is available again. */
    void catchUp() {
        List<Audit> available = audits;
        if (available.isEmpty()) {
            return;
        }
        for (AuditEvent event = next(); event != null; event = next()) {
            available.get(0).record(event);
        }
    }

    /** Returns the method and path of a request. The query is omitted because it may contain sensitive data. */
    static String line(HttpServletRequest request) {
        return request.getMethod() + " " + request.getRequestURI();
    }

    /** Makes untrusted input safe to log by truncating it and replacing unprintable characters. */
    static String clean(String text) {
        String cut = text.length() > MAX_NAME ? text.substring(0, MAX_NAME) + "…" : text;
        return cut.replaceAll("[^\\p{L}\\p{N}\\p{P}\\p{Sm}\\p{Sc}… ]", "?");
    }

    private synchronized @Nullable AuditEvent next() {
        return queue.poll();
    }

    private synchronized void enqueue(AuditEvent event) {
        if (queue.size() >= MAX_QUEUED) {
            LOG.warn(
                    "The audit log is unavailable and the queue is full; dropping the record of {} by {}",
                    event.action(),
                    event.actor().name());
            return;
        }
        String detail = event.detail() + ", at " + clock.instant().truncatedTo(ChronoUnit.SECONDS);
        queue.add(
                new AuditEvent(event.actor(), event.action(), event.subject(), event.outcome(), event.cause(), detail));
    }
}
