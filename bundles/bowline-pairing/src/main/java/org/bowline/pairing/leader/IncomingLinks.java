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

/** The links that hosts are making with this leader, for its page; those that ended are shown for a while. */
public final class IncomingLinks {
    private static final Duration SHOWN = Duration.ofMinutes(5);
    private static final Duration UNDER_WAY = Duration.ofMinutes(2); // longer than any link takes
    private static final int MOST = 50;

    private record Entry(Joining joining, long nanos) {}

    private final LongSupplier nanos;
    private final Runnable changed;
    private final Map<HostId, Entry> entries = new LinkedHashMap<>(); // guarded by this

    public IncomingLinks(LongSupplier nanos, Runnable changed) {
        this.nanos = nanos;
        this.changed = changed;
    }

    /** A host previews what a link would do; no effect while it links. */
    void previewed(HostId host, String name, String address, List<Check> checks) {
        if (find(host).filter(was -> was.status() == Status.IN_PROGRESS).isEmpty()) {
            put(new Joining(host, name, address, Status.PENDING, checks, Optional.empty()));
        }
    }

    /** A host begins to link. */
    void begun(HostId host, String name, String address) {
        put(new Joining(host, name, address, Status.IN_PROGRESS, List.of(), Optional.empty()));
    }

    /** Both hosts checked the rules; no effect for a host that is not known. */
    void checked(HostId host, List<Check> checks) {
        find(host).ifPresent(was -> put(with(was, was.status(), checks, Optional.empty())));
    }

    /** A link that is known was made for good; no effect for a host that is not. */
    public void completed(HostId host) {
        find(host).ifPresent(was -> put(with(was, Status.COMPLETED, was.checks(), Optional.empty())));
    }

    /** A link that is known failed; no effect for a host that is not. */
    void failed(HostId host, Reason why) {
        find(host).ifPresent(was -> put(with(was, Status.FAILED, was.checks(), Optional.of(why))));
    }

    /** A host was taken out while it linked; no effect for a link that has ended. */
    public void gone(HostId host) {
        if (find(host).filter(was -> was.status() == Status.IN_PROGRESS).isPresent()) {
            failed(host, new Reason(Refusal.PAIRING_INTERRUPTED, "It was taken out before it confirmed"));
        }
    }

    private static Joining with(Joining was, Status status, List<Check> checks, Optional<Reason> reason) {
        return new Joining(was.host(), was.name(), was.address(), status, checks, reason);
    }

    synchronized List<Joining> all() {
        long now = nanos.getAsLong();
        entries.values().removeIf(entry -> {
            boolean underWay = entry.joining.status() == Status.IN_PROGRESS;
            return now - entry.nanos > (underWay ? UNDER_WAY : SHOWN).toNanos();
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
            if (entries.size() > MOST) {
                entries.remove(entries.keySet().iterator().next());
            }
        }
        changed.run();
    }
}
