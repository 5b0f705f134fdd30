/** Pairing tokens: their text form and their life. */
@NullMarked
package org.bowline.pairing.token;

import org.jspecify.annotations.NullMarked;
