/** The leader's side of a link: issuing tokens and admitting hosts. */
@NullMarked
package org.bowline.pairing.leader;

import org.jspecify.annotations.NullMarked;
