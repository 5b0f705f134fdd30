/** The backup of a host, and its restore on another machine. */
@NullMarked
package org.bowline.backup;

import org.jspecify.annotations.NullMarked;
