/** Carries out a confirmed plan, and remembers what was applied. */
@NullMarked
package org.bowline.site.operation;

import org.jspecify.annotations.NullMarked;
