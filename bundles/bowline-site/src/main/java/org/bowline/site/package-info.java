/** Applies site packages, exports the site file, and writes receipts. */
@NullMarked
package org.bowline.site;

import org.jspecify.annotations.NullMarked;
