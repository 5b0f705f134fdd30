package org.bowline.base.operation;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.bowline.api.Subscription;
import org.bowline.api.group.Group;
import org.bowline.api.group.GroupView;
import org.bowline.api.identity.HostId;
import org.bowline.api.peers.Presence;
import org.bowline.api.peers.PresenceReport;
import org.jspecify.annotations.Nullable;

/**
 * The reachable voters on which a module has declared itself ready. A voter without a quorum sees no ready node, so it
 * stops working when it could miss a cancellation or a takeover. Thread-safe and non-blocking.
 */
public final class ReadyVoters implements ActingNode {
    private final Group group;
    private final Presence presence;
    private final String key;
    private volatile boolean selfReady;

    /** @param kind the kind of operation, which names the presence key */
    public ReadyVoters(Group group, Presence presence, String kind) {
        this.group = group;
        this.presence = presence;
        key = "runs-" + kind;
    }

    /**
     * Declares whether this host has what the steps need, such as a running API server. Passing false stops its running
     * steps. A host is not ready at first, and the module must pass false when it stops.
     */
    public synchronized void setReady(boolean ready) {
        if (ready != selfReady) {
            selfReady = ready;
            presence.publish(key, ready ? new byte[] {'1'} : new byte[0]);
        }
    }

    @Override
    public HostId self() {
        return group.view().self();
    }

    @Override
    public List<HostId> ready() {
        GroupView view = group.view();
        if (view.voter() && view.cannotChange(Instant.now()).isPresent()) {
            return List.of();
        }
        Map<HostId, PresenceReport> reports = presence.reports();
        return view.voters().stream()
                .filter(voter -> voter.equals(view.self()) ? selfReady && view.voter() : isReady(reports.get(voter)))
                .sorted()
                .toList();
    }

    private boolean isReady(@Nullable PresenceReport report) {
        return report != null && report.reachable() && report.values().containsKey(key);
    }

    @Override
    public String name(HostId node) {
        return group.view().name(node);
    }

    @Override
    public Subscription watch(Runnable changed) {
        List<Subscription> watches = List.of(group.watch(changed), presence.watch(changed));
        return () -> watches.forEach(Subscription::close);
    }
}
