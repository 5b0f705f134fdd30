/** The table of linked hosts, and the host facts that it is built from. */
@NullMarked
package org.bowline.pairing.hosts;

import org.jspecify.annotations.NullMarked;
