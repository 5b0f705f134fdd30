/** Reboots and shuts down this machine, and shuts down the whole site. */
@NullMarked
package org.bowline.power;

import org.jspecify.annotations.NullMarked;
