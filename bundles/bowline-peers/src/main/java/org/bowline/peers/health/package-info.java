/** Determines this host's health from the checks that its modules register. */
@NullMarked
package org.bowline.peers.health;

import org.jspecify.annotations.NullMarked;
