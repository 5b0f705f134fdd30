/** The joining host's side of a link. */
@NullMarked
package org.bowline.pairing.join;

import org.jspecify.annotations.NullMarked;
