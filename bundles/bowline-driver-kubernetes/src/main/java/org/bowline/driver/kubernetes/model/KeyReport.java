package org.bowline.driver.kubernetes.model;

import java.util.Objects;
import org.bowline.api.DisplayName;
import org.jspecify.annotations.Nullable;

/**
 * What a node publishes about the cluster's keys.
 *
 * @param secretHash identifies the cluster secret that the node knows
 * @param ring the keys on the node's disk; null on a worker
 * @param applied the keys in the node's configuration
 * @param settled whether all daemons have worked with the applied keys
 * @param cleaned whether this node has removed earlier keys from the Kubernetes objects
 * @param turn the name of the node that may apply the ring; set only by the node that coordinates a rotation
 * @param activity what the rotation is waiting for, as a clause; set only by that node
 */
public record KeyReport(
        String secretHash,
        @Nullable KeyState ring,
        KeyState.Ids applied,
        boolean settled,
        boolean cleaned,
        String turn,
        String activity) {
    public static final KeyReport NONE = new KeyReport("", null, KeyState.Ids.NONE, false, false, "", "");

    private static final int MAX_ACTIVITY = 140; // characters; the report must fit in a presence value

    public KeyReport {
        Objects.requireNonNull(secretHash);
        Objects.requireNonNull(applied);
        Objects.requireNonNull(turn);
        activity = activity.isEmpty() ? "" : DisplayName.sanitise(activity, MAX_ACTIVITY);
    }

    /** Returns whether all daemons of the node have worked with these keys. */
    public boolean runsWith(KeyState.Ids keys) {
        return settled && applied.equals(keys);
    }
}
