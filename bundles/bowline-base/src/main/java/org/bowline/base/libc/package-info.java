/** Access to the C library through JNA. */
@NullMarked
package org.bowline.base.libc;

import org.jspecify.annotations.NullMarked;
