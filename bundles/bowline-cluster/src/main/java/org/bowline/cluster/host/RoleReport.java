package org.bowline.cluster.host;

import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import org.bowline.api.UntrustedText;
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
 */
public record RoleReport(
        String cluster, long left, @Nullable RoleState role) {
    /** The key in presence. */
    public static final String KEY = "cluster";

    private static final int LONGEST_TEXT = 200; // characters; all of it has to fit presence

    /** Nothing runs here. */
    public static RoleReport idle(long left) {
        return new RoleReport("", left, null);
    }

    /** Whether the role of that cluster runs here. */
    public boolean runs(String id) {
        return is(id, RoleState.State.RUNNING);
    }

    /** Whether the role of that cluster is on its way here. */
    public boolean starts(String id) {
        return is(id, RoleState.State.STARTING);
    }

    private boolean is(String id, RoleState.State state) {
        return cluster.equals(id) && role != null && role.state() == state;
    }

    /** As it is said; facts that do not fit are left out. */
    public byte[] bytes() {
        byte[] whole = write(role == null ? null : cut(role, role.facts()));
        return whole.length <= Presence.MAX_VALUE || role == null ? whole : write(cut(role, Map.of()));
    }

    private static RoleState cut(RoleState role, Map<String, String> facts) {
        return new RoleState(role.state(), cut(role.reason()), cut(role.fix()), facts);
    }

    private static String cut(String text) {
        return text.length() <= LONGEST_TEXT ? text : text.substring(0, LONGEST_TEXT - 1) + "…";
    }

    private byte[] write(@Nullable RoleState shown) {
        return Json.bytes(new RoleReport(cluster, left, shown));
    }

    /** What that host says; empty if it says nothing that this release understands. */
    public static Optional<RoleReport> of(@Nullable PresenceReport said) {
        return Optional.ofNullable(said)
                .map(heard -> heard.values().get(KEY))
                .flatMap(value -> Json.parse(new String(value, StandardCharsets.UTF_8), RoleReport.class))
                .filter(report -> report.cluster() != null && UntrustedText.isWellFormed(report.cluster()));
    }
}
