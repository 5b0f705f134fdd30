/** Container images in archives: which there are, and where their blobs lie. */
@NullMarked
package org.bowline.content.image;

import org.jspecify.annotations.NullMarked;
