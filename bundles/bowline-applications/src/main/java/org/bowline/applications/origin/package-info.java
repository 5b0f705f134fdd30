/** Keeps the data in volumes and snapshots together with the version and the values that wrote it. */
@NullMarked
package org.bowline.applications.origin;

import org.jspecify.annotations.NullMarked;
