/** The status that each host reports about itself, carried by heartbeats over {@code presence/1}. */
@NullMarked
package org.bowline.peers.presence;

import org.jspecify.annotations.NullMarked;
