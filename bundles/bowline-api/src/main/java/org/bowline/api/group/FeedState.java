package org.bowline.api.group;

/** The state of a follower's connection to the feed. */
public enum FeedState {
    /** This host is a voter and does not need the feed. */
    NONE,
    /** The follower is looking for a reachable leader. */
    SEARCHING,
    /** The follower is connected and has applied every entry that the leader has sent. */
    CONNECTED,
    /** A leader reported that this host is not a member. See {@link Group#membershipStatus} for details. */
    REFUSED
}
