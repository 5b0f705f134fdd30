/** What the group knows about links, and the rules that follow from it. */
@NullMarked
package org.bowline.pairing.state;

import org.jspecify.annotations.NullMarked;
