/** Crash-safe file operations. */
@NullMarked
package org.bowline.base.file;

import org.jspecify.annotations.NullMarked;
