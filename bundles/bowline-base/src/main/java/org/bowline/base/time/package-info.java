/** Timers that tests can shorten. */
@NullMarked
package org.bowline.base.time;

import org.jspecify.annotations.NullMarked;
