/** Single-threaded tests of the rollout state transitions. */
@org.jspecify.annotations.NullMarked
package org.bowline.update.leader;
