package org.bowline.cluster.host;

import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.bowline.api.UntrustedText;
import org.bowline.api.cluster.Cluster;
import org.bowline.api.cluster.RoleState;
import org.bowline.api.peers.Presence;
import org.bowline.api.peers.PresenceReport;
import org.bowline.base.json.Json;
import org.jspecify.annotations.Nullable;

/**
 * What a host says of its role, in presence under {@link #KEY}.
 *
 * @param cluster id of the cluster whose role runs here; empty if none does
 * @param left revision of the {@link org.bowline.api.cluster.PendingRoleRemoval} that this host has finished; 0 if none
 * @param role how the role is; null if none runs
 * @param version a hash of the version that it describes; 0 from a release that knows no upgrades
 * @param restarts how many of the restarts that were asked for it has begun
 */
public record RoleReport(
        String cluster, long left, @Nullable RoleState role, int version, int restarts) {
    /** The key in presence. */
    public static final String KEY = "cluster";

    private static final int LONGEST_TEXT = 200; // characters; all of it has to fit presence

    /** Nothing runs here. */
    public static RoleReport idle(long left) {
        return new RoleReport("", left, null, 0, 0);
    }

    /** Whether the role in the cluster with that id is in that state. */
    public boolean is(String id, RoleState.State state) {
        return cluster.equals(id) && role != null && role.state() == state;
    }

    /** Whether it is about what that node is to run now, and not about the time before an upgrade or a restart. */
    public boolean isCurrent(Cluster wanted, Cluster.Node node) {
        return cluster.equals(wanted.id())
                && restarts == node.restarts()
                && (version == 0 || version == version(wanted.providerOf(node.host())));
    }

    /** Short enough for presence, and the same on every host. */
    static int version(Cluster.Provider provider) {
        return (provider.content() + " " + new TreeMap<>(provider.images())).hashCode();
    }

    /** As it is said. The last facts are left out if not all fit, and a fact says so. */
    public byte[] bytes() {
        if (role == null) {
            return write(null);
        }
        TreeMap<String, String> kept = new TreeMap<>(role.facts());
        byte[] said = write(cut(role, kept));
        while (said.length > Presence.MAX_VALUE && kept.pollLastEntry() != null) {
            Map<String, String> shown = new TreeMap<>(kept);
            shown.put("…", role.facts().size() - kept.size() + " more");
            said = write(cut(role, shown));
        }
        return said.length <= Presence.MAX_VALUE ? said : write(new RoleState(role.state(), "", "", Map.of()));
    }

    private static RoleState cut(RoleState role, Map<String, String> facts) {
        return new RoleState(role.state(), cut(role.reason()), cut(role.fix()), facts);
    }

    private static String cut(String text) {
        return text.length() <= LONGEST_TEXT ? text : text.substring(0, LONGEST_TEXT - 1) + "…";
    }

    private byte[] write(@Nullable RoleState shown) {
        return Json.bytes(new RoleReport(cluster, left, shown, version, restarts));
    }

    /** What that host says; empty if it says nothing that this release understands. */
    public static Optional<RoleReport> of(@Nullable PresenceReport said) {
        return Optional.ofNullable(said)
                .map(heard -> heard.values().get(KEY))
                .flatMap(value -> Json.parse(new String(value, StandardCharsets.UTF_8), RoleReport.class))
                .filter(report -> report.cluster() != null && UntrustedText.isWellFormed(report.cluster()));
    }
}
