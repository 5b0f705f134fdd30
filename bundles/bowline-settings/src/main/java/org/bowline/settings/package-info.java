/** Manages shared and host-local settings. */
@NullMarked
package org.bowline.settings;

import org.jspecify.annotations.NullMarked;
