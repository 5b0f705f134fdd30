/** Applies settings to the system files of Debian and its derivatives. */
@NullMarked
package org.bowline.settings.system;

import org.jspecify.annotations.NullMarked;
