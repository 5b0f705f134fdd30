/** Changes to an existing membership: leaving a group, being removed from it, and takeovers. */
@NullMarked
package org.bowline.pairing.membership;

import org.jspecify.annotations.NullMarked;
