/** Verifies the signatures and contents of release files, and stages them for installation. */
@NullMarked
package org.bowline.update.release;

import org.jspecify.annotations.NullMarked;
