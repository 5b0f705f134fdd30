package org.bowline.pairing.leader;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.bowline.api.Reason;
import org.bowline.api.Refusal;
import org.bowline.api.identity.HostId;
import org.bowline.api.operation.Operation.Status;
import org.bowline.api.pairing.LeaderView.Joining;
import org.bowline.api.pairing.LinkPreview.Check;

/** Tracks the hosts that are linking to this leader, for display. Finished links remain visible for a few minutes. */
public final class IncomingLinks {
    private static final Duration RETENTION = Duration.ofMinutes(5);
    private static final Duration IN_PROGRESS_TIMEOUT = Duration.ofMinutes(2); // longer than any link takes
    private static final int MAX_ENTRIES = 50;

    private record Entry(Joining joining, long nanos) {}

    private final LongSupplier nanos;
    private final Runnable changed;
    private final Map<HostId, Entry> entries = new LinkedHashMap<>(); // guarded by this

    public IncomingLinks(LongSupplier nanos, Runnable changed) {
        this.nanos = nanos;
        this.changed = changed;
    }

    /** Records that a host previewed a link. Ignored while that host's link is in progress. */
    void previewed(HostId host, String name, String address, List<Check> checks) {
        if (find(host)
                .filter(previous -> previous.status() == Status.IN_PROGRESS)
                .isEmpty()) {
            put(new Joining(host, name, address, Status.PENDING, checks, Optional.empty()));
        }
    }

    /** Records that a host started to link. */
    void started(HostId host, String name, String address) {
        put(new Joining(host, name, address, Status.IN_PROGRESS, List.of(), Optional.empty()));
    }

    /** Records the results of the link checks. Ignored for unknown hosts. */
    void checked(HostId host, List<Check> checks) {
        find(host).ifPresent(previous -> put(with(previous, previous.status(), checks, Optional.empty())));
    }

    /** Marks a host's link as completed. Ignored for unknown hosts. */
    public void completed(HostId host) {
        find(host).ifPresent(previous -> put(with(previous, Status.COMPLETED, previous.checks(), Optional.empty())));
    }

    /** Marks a host's link as failed. Ignored for unknown hosts. */
    void failed(HostId host, Reason reason) {
        find(host).ifPresent(previous -> put(with(previous, Status.FAILED, previous.checks(), Optional.of(reason))));
    }

    /** Marks the link as failed because its host was removed. Ignored if the link has already finished. */
    public void removed(HostId host) {
        if (find(host)
                .filter(previous -> previous.status() == Status.IN_PROGRESS)
                .isPresent()) {
            failed(host, new Reason(Refusal.PAIRING_INTERRUPTED, "The host was removed before it confirmed the link"));
        }
    }

    private static Joining with(Joining previous, Status status, List<Check> checks, Optional<Reason> reason) {
        return new Joining(previous.host(), previous.name(), previous.address(), status, checks, reason);
    }

    synchronized List<Joining> all() {
        long now = nanos.getAsLong();
        entries.values().removeIf(entry -> {
            boolean inProgress = entry.joining.status() == Status.IN_PROGRESS;
            return now - entry.nanos > (inProgress ? IN_PROGRESS_TIMEOUT : RETENTION).toNanos();
        });
        return entries.values().stream().map(Entry::joining).toList();
    }

    private synchronized Optional<Joining> find(HostId host) {
        return Optional.ofNullable(entries.get(host)).map(Entry::joining);
    }

    private void put(Joining joining) {
        synchronized (this) {
            entries.remove(joining.host());
            entries.put(joining.host(), new Entry(joining, nanos.getAsLong()));
            if (entries.size() > MAX_ENTRIES) {
                entries.remove(entries.keySet().iterator().next());
            }
        }
        changed.run();
    }
}
