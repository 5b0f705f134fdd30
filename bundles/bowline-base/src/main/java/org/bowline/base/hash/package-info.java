/** SHA-256 hashing. */
@NullMarked
package org.bowline.base.hash;

import org.jspecify.annotations.NullMarked;
