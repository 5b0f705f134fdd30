package org.bowline.group.feed;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import org.bowline.api.identity.HostId;
import org.jspecify.annotations.Nullable;

/**
 * The hosts from which this host accepts the feed. These are the voters in its latest state, plus any successors that
 * they report (in case the voters were replaced while this host was offline). No other host is accepted, because the
 * feed determines the group's membership. Not thread-safe.
 */
final class FeedSources {
    private final HostId self;
    private final Supplier<Set<HostId>> voters;
    private final Set<HostId> named = new LinkedHashSet<>();
    private @Nullable HostId last;

    /** @param voters supplies the voters in this host's latest state */
    FeedSources(HostId self, Supplier<Set<HostId>> voters) {
        this.self = self;
        this.voters = voters;
    }

    /** Returns all sources, starting with the last one used, which is the most likely to respond. */
    List<HostId> all() {
        Set<HostId> all = new LinkedHashSet<>();
        HostId favourite = last;
        if (favourite != null && has(favourite)) {
            all.add(favourite);
        }
        all.addAll(voters.get());
        all.addAll(named);
        all.remove(self);
        return new ArrayList<>(all);
    }

    boolean has(HostId host) {
        return named.contains(host) || voters.get().contains(host);
    }

    /** Adds the current voters, as reported by an existing source. */
    void name(Set<HostId> now) {
        named.addAll(now);
    }

    /**
     * Records that the host has started sending the feed. It remains a valid source until this host has caught up, even
     * while replaying entries from before it became a voter.
     */
    void begin(HostId feeder) {
        last = feeder;
        named.add(feeder);
    }

    /** Records that this host has caught up with the source, so the voter list in its state is authoritative again. */
    void caughtUp(HostId feeder) {
        if (voters.get().contains(feeder)) {
            named.clear();
        }
    }
}
