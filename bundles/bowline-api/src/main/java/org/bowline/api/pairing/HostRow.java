package org.bowline.api.pairing;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.bowline.api.Reason;
import org.bowline.api.identity.HostId;
import org.bowline.api.peers.ClockDifference;
import org.bowline.api.peers.HostResources;

/**
 * One row of the Linked Edge Hosts table, which every host shows.
 *
 * @param id the host id
 * @param name the host name
 * @param addresses the host's IP addresses, starting with the preferred one
 * @param uiPort the port of the host's Local UI
 * @param leader whether the host is a leader
 * @param role {@code control-plane} or {@code worker}; empty if the host is not in a cluster
 * @param status Ready or In-Use
 * @param content the content sync status
 * @param health the health status
 * @param version the agent version
 * @param lastContact when the host was last seen, according to the local clock; empty if it has not been seen since the
 *     agent started
 * @param self whether this is the local host
 * @param clock the offset from the leader's clock; empty if it is negligible
 * @param moved an address change that was made outside Bowline; empty if there was none
 * @param cannotUnlink why "Unlink" is disabled in the row's menu; empty if it is allowed
 * @param cannotForget why "Forget" is disabled in the row's menu; empty if it is allowed
 * @param resources the CPU, memory and disk usage; empty if the host is unreachable or has not reported it
 */
public record HostRow(
        HostId id,
        String name,
        List<String> addresses,
        int uiPort,
        boolean leader,
        Optional<String> role,
        Status status,
        Cell content,
        Cell health,
        String version,
        Optional<Instant> lastContact,
        boolean self,
        Optional<ClockDifference> clock,
        Optional<Moved> moved,
        Optional<Reason> cannotUnlink,
        Optional<Reason> cannotForget,
        Optional<HostResources> resources) {
    public HostRow {
        addresses = List.copyOf(addresses);
    }

    /**
     * Returns a copy with another health status.
     *
     * @since 3.2
     */
    public HostRow withHealth(Cell other) {
        return new HostRow(
                id,
                name,
                addresses,
                uiPort,
                leader,
                role,
                status,
                content,
                other,
                version,
                lastContact,
                self,
                clock,
                moved,
                cannotUnlink,
                cannotForget,
                resources);
    }

    /**
     * A change of a host's addresses. Hosts are identified by their keys, so the host remains trusted.
     *
     * @param from the previous addresses
     * @param to the new addresses
     * @param at when the leader detected the change, according to the leader's clock
     */
    public record Moved(List<String> from, List<String> to, Instant at) {
        public Moved {
            from = List.copyOf(from);
            to = List.copyOf(to);
        }
    }

    /** Whether a cluster uses the host. */
    public enum Status {
        /** The host is available for a cluster. */
        @JsonProperty("ready")
        READY,
        /** The host is in a cluster. */
        @JsonProperty("in-use")
        IN_USE,
        /**
         * The cluster was deleted or scaled down, but the host has not yet reported that its role has stopped. It is
         * shown as "In-Use (deleting)".
         */
        @JsonProperty("deleting")
        DELETING
    }

    /**
     * A status cell in the table.
     *
     * @param state {@code synced}, {@code syncing} or {@code not-synced} for content; {@code healthy},
     *     {@code unhealthy} or {@code unreachable} for health
     * @param percent the progress from 0 to 100; 100 if nothing is in progress
     * @param reason a description of the problem; empty if there is none
     * @param fix the suggested fix; empty if there is no problem
     */
    public record Cell(String state, int percent, String reason, String fix) {}
}
