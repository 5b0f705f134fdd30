package org.bowline.volumes;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.Optional;
import org.bowline.api.Reason;

/**
 * A volume and its protection.
 *
 * @param claim as {@code namespace/name}
 * @param volume the name of its PersistentVolume
 * @param bytes the approximate size of its files
 * @param newest the newest snapshot that would survive the loss of its host. For a volume that is replaced, local or
 *     unused, any reachable copy counts
 * @param problem what is wrong, and how to fix it; empty if nothing is
 * @param activity what the running operation on the namespace is doing; empty if there is none
 */
public record VolumeStatus(
        String claim,
        String volume,
        String hostName,
        long bytes,
        State state,
        Optional<SnapshotRow> newest,
        Optional<Reason> problem,
        String activity) {
    /** How well a volume is protected. */
    public enum State {
        /** Enough other nodes have a recent snapshot. */
        @JsonProperty("protected")
        PROTECTED,
        /** The volume is new, and its first copy is not overdue. */
        @JsonProperty("pending")
        PENDING,
        /** Another node has a recent snapshot, but a copy is missing or the last snapshot failed. */
        @JsonProperty("degraded")
        DEGRADED,
        /** The newest copy is too old. */
        @JsonProperty("stale")
        STALE,
        /** No other reachable node has a snapshot. */
        @JsonProperty("unprotected")
        UNPROTECTED,
        /** The volume's host is lost or has been removed. */
        @JsonProperty("unavailable")
        UNAVAILABLE,
        /** The snapshots are recent, and the settings ask for no copies. */
        @JsonProperty("local")
        LOCAL,
        /** The settings exclude the namespace. */
        @JsonProperty("excluded")
        EXCLUDED,
        /** The claim has had another volume since a restore or a move. */
        @JsonProperty("replaced")
        REPLACED,
        /** No claim uses the volume. */
        @JsonProperty("unused")
        UNUSED,
        /** The Kubernetes API is unavailable. */
        @JsonProperty("unknown")
        UNKNOWN
    }
}
