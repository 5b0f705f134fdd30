/** Simulates attacks from the LAN. The attackers use none of Bowline's own code. */
@NullMarked
package org.bowline.itests.hostile;

import org.jspecify.annotations.NullMarked;
