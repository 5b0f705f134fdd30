/** Finds the container images in archives, and the locations of their blobs. */
@NullMarked
package org.bowline.content.image;

import org.jspecify.annotations.NullMarked;
