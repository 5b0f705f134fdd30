package org.bowline.api.audit;

import java.io.IOException;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Function;
import org.bowline.api.Actor;
import org.bowline.api.identity.HostId;
import org.osgi.annotation.versioning.ProviderType;

/**
 * This host's append-only audit log. Each line contains the hash of the previous line. The hosts of a group exchange
 * their latest hashes, so that they can detect a log that was truncated or rewritten.
 *
 * <p>Thread-safe. Reading the local log blocks on disk I/O. Reading the logs of other hosts also blocks on the network,
 * with a timeout of 5 s for a page and 2 minutes for a whole log.
 */
@ProviderType
public interface Audit {
    /**
     * Appends an event to the log and syncs it to disk. A write failure is not propagated to the caller. Instead, the
     * error is logged and reported in this host's health, and the gap is recorded once the log is writable again.
     */
    void record(AuditEvent event);

    /** An audited action that returns a result. */
    @FunctionalInterface
    interface Action<T> {
        T run() throws IOException;
    }

    /**
     * Runs an action and records its outcome: done, refused or failed.
     *
     * @param action the action name in the form {@code module.verb}, such as {@code link.join}
     * @param subject the target, such as a host id, a digest or a name; empty for this host
     * @param detail builds a one-sentence description from the result
     */
    default <T> T call(Actor actor, String action, String subject, Action<T> work, Function<? super T, String> detail)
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
     * Returns the most recent lines of this host's log.
     *
     * @param limit the maximum number of lines, from 1 to 1000
     * @param before the time before which to return lines, or empty to start with the newest line
     */
    AuditPage localPage(int limit, Optional<Instant> before) throws IOException;

    /** Returns the most recent lines from all reachable hosts in the group, sorted by time. */
    AuditPage mergedPage(int limit, Optional<Instant> before) throws IOException;

    /**
     * Reads a host's entire log and verifies its hash chain.
     *
     * @throws IOException if the log cannot be read or the host is unreachable
     */
    AuditVerdict verify(HostId host) throws IOException;

    /** Like {@link #call}, but for an action that returns no result. */
    default void run(Actor actor, String action, String subject, String detail, Work work) throws IOException {
        Action<String> withResult = () -> {
            work.run();
            return detail;
        };
        call(actor, action, subject, withResult, Function.identity());
    }

    /** An audited action that returns no result. */
    @FunctionalInterface
    interface Work {
        void run() throws IOException;
    }
}
