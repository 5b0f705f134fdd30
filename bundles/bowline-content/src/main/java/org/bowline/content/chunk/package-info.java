/** Splits content into chunks, and lists them in manifests. */
@NullMarked
package org.bowline.content.chunk;

import org.jspecify.annotations.NullMarked;
