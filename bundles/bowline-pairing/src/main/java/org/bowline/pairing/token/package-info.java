/** The encoding and lifecycle of pairing tokens. */
@NullMarked
package org.bowline.pairing.token;

import org.jspecify.annotations.NullMarked;
