package org.bowline.api.cluster;

import com.fasterxml.jackson.annotation.JsonProperty;

/** The role of a host in a cluster. */
public enum NodeRole {
    /** A node that votes in Raft and acts as a leader of the group. */
    @JsonProperty("control-plane")
    CONTROL_PLANE("control-plane"),
    /** A node that runs workloads but does not vote. */
    @JsonProperty("worker")
    WORKER("worker");

    private final String label;

    NodeRole(String label) {
        this.label = label;
    }

    /** Returns the role name as used in JSON and in the shell. */
    public String label() {
        return label;
    }
}
