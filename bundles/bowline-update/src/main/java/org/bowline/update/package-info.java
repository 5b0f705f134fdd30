/** Rolls out signed releases to the hosts of a group. */
@NullMarked
package org.bowline.update;

import org.jspecify.annotations.NullMarked;
