/** The {@code content/1} protocol, which hosts use to fetch manifests and chunks from each other. */
@NullMarked
package org.bowline.content.wire;

import org.jspecify.annotations.NullMarked;
