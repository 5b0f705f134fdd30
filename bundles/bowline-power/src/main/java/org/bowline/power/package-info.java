/** Reboots and shuts down this machine. */
@NullMarked
package org.bowline.power;

import org.jspecify.annotations.NullMarked;
