/** Consensus among the voters, using one embedded Ratis division that communicates over Peers. */
@NullMarked
package org.bowline.group.raft;

import org.jspecify.annotations.NullMarked;
