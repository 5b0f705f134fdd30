package org.bowline.driver.kubernetes.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/** The state of one daemon on one node. */
public enum ComponentState {
    /** The daemon has not been started, because a daemon that it needs is not ready. */
    @JsonProperty("waiting")
    WAITING,
    /** The daemon has not passed its health check since it was started. */
    @JsonProperty("starting")
    STARTING,
    @JsonProperty("running")
    RUNNING,
    /** The daemon is running, but no longer passes its health check. */
    @JsonProperty("unhealthy")
    UNHEALTHY,
    /** The daemon has exited and is being restarted. */
    @JsonProperty("failed")
    FAILED,
    /** The host is unreachable or has not reported yet. */
    @JsonProperty("unknown")
    UNKNOWN
}
