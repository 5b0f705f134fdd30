/** Password hashing. Bouncy Castle is loaded on first use. */
@NullMarked
package org.bowline.identity.password;

import org.jspecify.annotations.NullMarked;
