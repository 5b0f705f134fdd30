/** Starts rollouts and advances them on the leader, based on the hosts' reports. */
@NullMarked
package org.bowline.update.leader;

import org.jspecify.annotations.NullMarked;
