package org.bowline.cluster.host;

import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.bowline.api.UntrustedText;
import org.bowline.api.cluster.Cluster;
import org.bowline.api.cluster.RoleState;
import org.bowline.api.cluster.UpgradeProgress;
import org.bowline.api.identity.HostId;
import org.bowline.api.peers.Presence;
import org.bowline.api.peers.PresenceReport;
import org.bowline.base.json.Json;
import org.jspecify.annotations.Nullable;

/**
 * The role status that a host publishes to the presence service under {@link #KEY}.
 *
 * @param cluster the id of the cluster in which the host has a role; empty if it has none
 * @param left the revision of the {@link org.bowline.api.cluster.PendingRoleRemoval} that the host has completed; 0 if
 *     none
 * @param role the state of the role; null if the host has no role
 * @param version a hash of the provider version and the parameters that the report refers to
 * @param restarts the number of requested restarts that the host has started
 * @param upgrading whether the host knew that it was its turn in an upgrade. This distinguishes the report from an
 *     older one for the same version, as happens when an upgrade is rolled back before the host has reported on it
 * @param voter whether the host acts as a voter and has a quorum. The other hosts may list it as a voter regardless
 * @param keys the state of the node's keys; null if it is not known
 */
public record RoleReport(
        String cluster,
        long left,
        @Nullable RoleState role,
        int version,
        int restarts,
        boolean upgrading,
        boolean voter,
        @Nullable SecretReport keys) {
    /** The presence key. */
    public static final String KEY = "cluster";

    private static final int MAX_TEXT_LENGTH = 200; // characters; the report must fit in a presence value

    /** Returns the report of a host without a role. */
    public static RoleReport idle(long left) {
        return new RoleReport("", left, null, 0, 0, false, false, null);
    }

    /** Whether the report is for the given cluster and the role is in the given state. */
    public boolean is(String id, RoleState.State state) {
        return cluster.equals(id) && role != null && role.state() == state;
    }

    /** Whether the report refers to the node's current assignment rather than one from before an upgrade or restart. */
    public boolean isCurrent(Cluster desired, Cluster.Node node) {
        return cluster.equals(desired.id())
                && restarts == node.restarts()
                && version == version(desired, node.host())
                && (upgrading || !isUpgrading(desired, node.host()));
    }

    /** Whether the host's turn in an upgrade has begun and is not finished yet. */
    static boolean isUpgrading(Cluster cluster, HostId host) {
        return cluster.upgrade().steps().contains(new UpgradeProgress.Step(host, cluster.provider()));
    }

    /**
     * Returns a hash of the node's version and parameters that is the same on every host and small enough for a
     * presence report.
     */
    static int version(Cluster cluster, HostId host) {
        Cluster.Provider provider = cluster.providerOf(host);
        return (provider.content() + " " + new TreeMap<>(provider.images()) + new TreeMap<>(cluster.parameters()))
                .hashCode();
    }

    /** Serialises the report. If it is too large, facts are dropped from the end and replaced with a count. */
    public byte[] bytes() {
        if (role == null) {
            return write(null);
        }
        TreeMap<String, String> included = new TreeMap<>(role.facts());
        byte[] encoded = write(truncate(role, included));
        while (encoded.length > Presence.MAX_VALUE && included.pollLastEntry() != null) {
            Map<String, String> shown = new TreeMap<>(included);
            shown.put("…", role.facts().size() - included.size() + " more");
            encoded = write(truncate(role, shown));
        }
        return encoded.length <= Presence.MAX_VALUE ? encoded : write(new RoleState(role.state(), "", "", Map.of()));
    }

    private static RoleState truncate(RoleState role, Map<String, String> facts) {
        return new RoleState(role.state(), truncate(role.reason()), truncate(role.fix()), facts);
    }

    private static String truncate(String text) {
        return text.length() <= MAX_TEXT_LENGTH ? text : text.substring(0, MAX_TEXT_LENGTH - 1) + "…";
    }

    private byte[] write(@Nullable RoleState shown) {
        return Json.bytes(new RoleReport(cluster, left, shown, version, restarts, upgrading, voter, keys));
    }

    /** Parses a host's report. Returns empty if there is none or this release cannot read it. */
    public static Optional<RoleReport> of(@Nullable PresenceReport presence) {
        return Optional.ofNullable(presence)
                .map(report -> report.values().get(KEY))
                .flatMap(value -> Json.parse(new String(value, StandardCharsets.UTF_8), RoleReport.class))
                .filter(report -> report.cluster() != null && UntrustedText.isWellFormed(report.cluster()));
    }
}
