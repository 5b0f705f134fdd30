/** The content module: the catalog, the merging of content when hosts link, and the store's health check. */
@NullMarked
package org.bowline.content;

import org.jspecify.annotations.NullMarked;
