/** Compares the site with a site package, and combines the plans of other modules. */
@NullMarked
package org.bowline.site.plan;

import org.jspecify.annotations.NullMarked;
