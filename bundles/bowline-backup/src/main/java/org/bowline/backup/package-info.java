/** Backs up a host and restores it on another machine. */
@NullMarked
package org.bowline.backup;

import org.jspecify.annotations.NullMarked;
