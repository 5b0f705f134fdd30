/** Splits content into chunks, and lists the chunks in manifests. */
@NullMarked
package org.bowline.content.chunk;

import org.jspecify.annotations.NullMarked;
