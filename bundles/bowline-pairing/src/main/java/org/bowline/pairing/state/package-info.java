/** The group's link state, and the rules that are derived from it. */
@NullMarked
package org.bowline.pairing.state;

import org.jspecify.annotations.NullMarked;
