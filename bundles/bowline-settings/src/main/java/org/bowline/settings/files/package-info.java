/** Writes selected content items to a directory on this host, and keeps them up to date. */
@NullMarked
package org.bowline.settings.files;

import org.jspecify.annotations.NullMarked;
