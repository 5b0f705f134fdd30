/** Keeps the clocks of a group together if no time server is set. */
@NullMarked
package org.bowline.time;

import org.jspecify.annotations.NullMarked;
