package org.bowline.api.update;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.bowline.api.Actor;
import org.bowline.api.Reason;
import org.bowline.api.identity.HostId;

/**
 * The releases and rollouts of this host and its group.
 *
 * @param wanted the desired version of each feature that differs from the version shipped with the agent
 * @param releases the releases in the catalog, with the newest of each release line first
 * @param rollout the current or most recent rollout; empty if there has never been one
 * @param publishers the publishers whose keys are installed on this host
 * @param frozen the current freeze; empty if rollouts are allowed
 * @param cannotOrder why a rollout cannot be started on this host now; empty if it can
 * @param hosts the versions that each member reports
 * @param history past rollouts, newest first
 */
public record UpdatesView(
        Map<String, String> wanted,
        List<ReleaseView> releases,
        Optional<RolloutView> rollout,
        List<Publisher> publishers,
        Optional<Freeze> frozen,
        Optional<Reason> cannotOrder,
        List<HostState> hosts,
        List<HistoryEntry> history) {
    public UpdatesView {
        wanted = Map.copyOf(wanted);
        releases = List.copyOf(releases);
        publishers = List.copyOf(publishers);
        hosts = List.copyOf(hosts);
        history = List.copyOf(history);
    }

    /**
     * A publisher that this host trusts.
     *
     * @param name the name of the key file
     * @param key the key id, which is the hex-encoded SHA-256 hash of the public key
     */
    public record Publisher(String name, String key) {}

    /**
     * A freeze, during which no rollout can start or continue.
     *
     * @param by who froze the rollouts
     * @param at when they were frozen
     * @param reason a human-readable reason
     */
    public record Freeze(Actor by, Instant at, String reason) {}

    /**
     * The versions that are installed on one host.
     *
     * @param host the host id
     * @param name the host name
     * @param product the agent version
     * @param beyond the feature versions that differ from those shipped with the agent
     * @param upToDate whether the host has the desired versions; empty if unknown
     * @param reason why the host is not up to date; empty if it is, or if the reason is unknown
     */
    public record HostState(
            HostId host,
            String name,
            String product,
            Map<String, String> beyond,
            Optional<Boolean> upToDate,
            Optional<String> reason) {
        public HostState {
            beyond = Map.copyOf(beyond);
        }
    }

    /**
     * One entry in the rollout history.
     *
     * @param number the entry's sequence number
     * @param title the title of the rollout
     * @param signedBy the ids of the keys whose signatures the leader verified; empty for a rollback
     * @param orderedBy who started the rollout
     * @param at when the rollout was started
     * @param outcome a human-readable outcome; empty while the rollout is in progress
     */
    public record HistoryEntry(
            long number, String title, List<String> signedBy, Actor orderedBy, Instant at, String outcome) {
        public HistoryEntry {
            signedBy = List.copyOf(signedBy);
        }
    }
}
