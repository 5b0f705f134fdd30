package org.bowline.volumes;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.Optional;
import org.bowline.api.Reason;

/**
 * A volume and its protection.
 *
 * @param claim as {@code namespace/name}
 * @param volume its id, which is also the name of its PersistentVolume
 * @param bytes the approximate size of its files; empty until its host has measured them
 * @param capacity the bytes that its claim requested; 0 if unknown
 * @param bound whether a claim uses it, so that it cannot be deleted; false while its state is unknown
 * @param note explains a state that is not a problem, or is empty
 * @param newest the newest snapshot that would survive the loss of its host. If the volume is not in use or needs no
 *     copies, any reachable copy counts
 * @param problem what is wrong, and how to fix it; empty if nothing is
 * @param activity what the running operation on the namespace is doing; empty if there is none
 */
public record VolumeStatus(
        String claim,
        String volume,
        String hostName,
        Optional<Long> bytes,
        long capacity,
        State state,
        boolean bound,
        String note,
        Optional<SnapshotRow> newest,
        Optional<Reason> problem,
        String activity) {
    VolumeStatus stopped(Reason reason) {
        return new VolumeStatus(
                claim,
                volume,
                hostName,
                bytes,
                capacity,
                State.UNAVAILABLE,
                bound,
                "",
                newest,
                Optional.of(reason),
                activity);
    }

    /** How well a volume is protected, or why it is not in use. The states of a claim's current volume are first. */
    public enum State {
        /** Enough other nodes have a recent snapshot. */
        @JsonProperty("protected")
        PROTECTED,

        /**
         * Another node has a recent snapshot, but a copy is missing, the last snapshot failed, or only the volume's
         * host has the key, which is in no site backup.
         */
        @JsonProperty("degraded")
        DEGRADED,

        /** No other reachable node has a recent snapshot. */
        @JsonProperty("unprotected")
        UNPROTECTED,
        /** Pods cannot use the volume, for example because its host is lost. */
        @JsonProperty("unavailable")
        UNAVAILABLE,
        /** The Kubernetes API is unavailable. */
        @JsonProperty("unknown")
        UNKNOWN,
        /** The claim does not exist. A new claim with its name gets this volume. */
        @JsonProperty("unused")
        UNUSED,
        /** The claim has had another volume since a restore, move or reset. */
        @JsonProperty("replaced")
        REPLACED,
        /** Only its host knows the volume, for example after a takeover. */
        @JsonProperty("unrecorded")
        UNRECORDED
    }
}
