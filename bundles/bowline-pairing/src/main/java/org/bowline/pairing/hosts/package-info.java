/** The table of linked hosts, and the facts behind it. */
@NullMarked
package org.bowline.pairing.hosts;

import org.jspecify.annotations.NullMarked;
