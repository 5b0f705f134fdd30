package org.bowline.driver.container.podman;

import org.bowline.api.cluster.RoleState;

/**
 * How a pod or a container is.
 *
 * @param reason why it does not run; empty if it does
 */
record PodStatus(RoleState.State state, String reason) {
    static final PodStatus RUNNING = new PodStatus(RoleState.State.RUNNING, "");

    static PodStatus starting(String reason) {
        return new PodStatus(RoleState.State.STARTING, reason);
    }

    static PodStatus failed(String reason) {
        return new PodStatus(RoleState.State.FAILED, reason);
    }

    boolean runs() {
        return state == RoleState.State.RUNNING;
    }

    /** The worse of the two; this one if they are alike. */
    PodStatus and(PodStatus other) {
        return runs() || state == RoleState.State.STARTING && other.state == RoleState.State.FAILED ? other : this;
    }
}
