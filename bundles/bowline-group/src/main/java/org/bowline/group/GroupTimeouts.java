package org.bowline.group;

import java.time.Duration;

/**
 * The timeouts for communication with other hosts.
 *
 * @param election how long a voter waits for a heartbeat from the leader before it starts an election
 * @param lost how long the leader must be unreachable before a follower may take over
 * @param removalGrace how long to wait for a removed host to receive the entry that removes it
 */
record GroupTimeouts(Duration election, Duration lost, Duration removalGrace) {}
