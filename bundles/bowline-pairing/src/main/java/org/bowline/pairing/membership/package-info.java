/** How a membership ends or moves: leaving, removal and takeover. */
@NullMarked
package org.bowline.pairing.membership;

import org.jspecify.annotations.NullMarked;
