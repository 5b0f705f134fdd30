package org.bowline.api.audit;

import java.io.IOException;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Function;
import org.bowline.api.Actor;
import org.bowline.api.identity.HostId;
import org.osgi.annotation.versioning.ProviderType;

/**
 * The audit log of this host: append-only lines, each naming the hash of the one before. Hosts of a group tell each
 * other their newest hash, so that a log that was cut or rewritten is found out by the others.
 *
 * <p>Safe for use by any thread. What reads this host's own log waits for the disk; what reads others' also for them:
 * pages at most 5 s, a whole log at most 2 minutes.
 */
@ProviderType
public interface Audit {
    /**
     * Writes a line; on the disk when this returns. If it cannot be written, the work goes on all the same: the fault
     * is logged, this host's health shows it, and the gap is named in the next line that can be written.
     */
    void record(AuditEvent event);

    /** Something that a person or a host asked for. */
    @FunctionalInterface
    interface Action<T> {
        T run() throws IOException;
    }

    /**
     * Does something that was asked for, and writes one line about how it ended: done, refused or failed.
     *
     * @param action what, as module and verb: {@code link.join}
     * @param subject on what: a host id, a digest, a name; empty if on this host itself
     * @param detail one sentence for people about what was done
     */
    default <T> T during(Actor actor, String action, String subject, Action<T> work, Function<? super T, String> detail)
            throws IOException {
        T result;
        try {
            result = work.run();
        } catch (IOException e) {
            record(AuditEvent.failed(actor, action, subject, e));
            throw e;
        }
        record(AuditEvent.done(actor, action, subject, detail.apply(result)));
        return result;
    }

    /**
     * Newest lines of this host.
     *
     * @param most lines, 1 to 1000
     * @param before only lines older than this; empty for the newest
     */
    AuditPage own(int most, Optional<Instant> before) throws IOException;

    /** Newest lines of all hosts of the group that can be reached, in the order of their times. */
    AuditPage merged(int most, Optional<Instant> before) throws IOException;

    /**
     * Reads a host's whole log and checks it.
     *
     * @throws IOException if it cannot be read, or the other host cannot be reached
     */
    AuditVerdict verify(HostId host) throws IOException;

    /** As {@link #during}, for work that has no result. */
    default void run(Actor actor, String action, String subject, String detail, Work work) throws IOException {
        Action<String> withResult = () -> {
            work.run();
            return detail;
        };
        during(actor, action, subject, withResult, Function.identity());
    }

    /** Work without a result. */
    @FunctionalInterface
    interface Work {
        void run() throws IOException;
    }
}
