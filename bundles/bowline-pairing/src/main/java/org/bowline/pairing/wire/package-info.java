/** The protocol {@code pair/1}: messages, proofs and dialling. */
@NullMarked
package org.bowline.pairing.wire;

import org.jspecify.annotations.NullMarked;
