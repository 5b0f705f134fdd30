package org.bowline.driver.kubernetes.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/** The state of an etcd member, as it reports it. */
public enum EtcdState {
    @JsonProperty("leader")
    LEADER,
    @JsonProperty("follower")
    FOLLOWER,
    /** The member is catching up, and does not vote yet. */
    @JsonProperty("learner")
    LEARNER,
    /** The member knows no leader, or was stopped for a recovery and has not been admitted again. */
    @JsonProperty("no-quorum")
    NO_QUORUM,
    /** The member has raised an alarm, such as a full database, and refuses writes. */
    @JsonProperty("alarm")
    ALARM,
    /** The member keeps exiting because of its data, and cannot be rebuilt from other members. */
    @JsonProperty("damaged")
    DAMAGED,
    /** The member does not respond, or its host is unreachable. */
    @JsonProperty("unknown")
    UNKNOWN;

    /** Returns whether the member is part of a quorum. */
    public boolean hasQuorum() {
        return this == LEADER || this == FOLLOWER || this == ALARM;
    }
}
