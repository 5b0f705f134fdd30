/** Builds test releases from the packaged agent: new versions of modules, and faulty or forged ones. */
@NullMarked
package org.bowline.itests.release;

import org.jspecify.annotations.NullMarked;
