/** Applies settings on this host, and reports the result to the group. */
@NullMarked
package org.bowline.settings.host;

import org.jspecify.annotations.NullMarked;
