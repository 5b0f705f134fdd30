/** Pairing tokens, the protocol that links two hosts, and the table of linked hosts. */
@NullMarked
package org.bowline.pairing;

import org.jspecify.annotations.NullMarked;
