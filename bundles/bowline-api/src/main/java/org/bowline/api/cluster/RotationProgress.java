package org.bowline.api.cluster;

/**
 * The progress of replacing the cluster secret, and with it the {@linkplain RoleDriver#planKeyRotation driver's keys}.
 *
 * @param requested whether a new secret has yet to be committed
 * @param running whether the nodes are replacing their keys to match the current secret
 * @param generation the generation of the group in which the secret was created
 * @since 4.0
 */
public record RotationProgress(boolean requested, boolean running, long generation) {
    /** The state of a cluster that has its first secret, in the group's first generation. */
    public static final RotationProgress NONE = new RotationProgress(false, false, 1);

    /** Returns whether a rotation is requested or running. */
    public boolean unfinished() {
        return requested || running;
    }

    /** Returns a copy that asks for a new secret. */
    public RotationProgress request() {
        return new RotationProgress(true, running, generation);
    }

    /** Returns a copy in which all reachable control-plane nodes have replaced their keys. */
    public RotationProgress finish() {
        return new RotationProgress(requested, false, generation);
    }
}
