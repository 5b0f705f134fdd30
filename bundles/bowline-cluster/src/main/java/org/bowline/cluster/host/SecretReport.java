package org.bowline.cluster.host;

import java.util.Objects;
import java.util.Optional;
import org.bowline.api.UntrustedText;
import org.bowline.api.cluster.Cluster;
import org.bowline.api.peers.PresenceReport;
import org.jspecify.annotations.Nullable;

/**
 * How far a node has followed the cluster secret.
 *
 * @param hash the start of the {@link Cluster#secretHash} that the report refers to
 * @param secret whether the node has that secret
 * @param progress what the node's rotation is doing or waiting for; empty if all of its keys belong to that secret
 */
public record SecretReport(String hash, Secret secret, String progress) {
    private static final int HASH_LENGTH = 16;
    private static final int MAX_PROGRESS = 160; // characters; the report must fit in a presence value

    /** Whether a node has the secret that the log names. */
    public enum Secret {
        HELD,
        /** No other node has sent it yet. */
        MISSING,
        /** The node has already replaced it, and never uses it again. A takeover has forgotten the rotation. */
        REPLACED
    }

    public SecretReport { // the value may come from another host
        hash = UntrustedText.wellFormed(Objects.requireNonNull(hash, "hash"));
        Objects.requireNonNull(secret, "secret");
        progress = UntrustedText.wellFormed(
                progress.length() <= MAX_PROGRESS ? progress : progress.substring(0, MAX_PROGRESS - 1) + "…");
    }

    static SecretReport of(Cluster cluster, Secret secret, String progress) {
        String hash = cluster.secretHash();
        return new SecretReport(
                hash.substring(0, Math.min(HASH_LENGTH, hash.length())),
                secret,
                secret == Secret.HELD ? progress : "Waiting for the new cluster secret");
    }

    /** Returns a host's report if the host is reachable, and the report refers to the cluster's current secret. */
    public static Optional<SecretReport> current(@Nullable PresenceReport presence, Cluster cluster) {
        return Optional.ofNullable(presence)
                .filter(PresenceReport::reachable)
                .flatMap(RoleReport::of)
                .map(RoleReport::keys)
                .filter(keys -> cluster.secretHash().startsWith(keys.hash()));
    }
}
