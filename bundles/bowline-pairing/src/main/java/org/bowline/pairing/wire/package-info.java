/** The {@code pair/1} protocol: messages, proofs and connections. */
@NullMarked
package org.bowline.pairing.wire;

import org.jspecify.annotations.NullMarked;
