/** Connects each part of a site file to the module that owns it. */
@NullMarked
package org.bowline.site.targets;

import org.jspecify.annotations.NullMarked;
