/** Base classes for streams. */
@NullMarked
package org.bowline.base.io;

import org.jspecify.annotations.NullMarked;
