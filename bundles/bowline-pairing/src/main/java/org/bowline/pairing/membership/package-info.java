/** Ends or transfers a membership: leaving, removal and takeover. */
@NullMarked
package org.bowline.pairing.membership;

import org.jspecify.annotations.NullMarked;
