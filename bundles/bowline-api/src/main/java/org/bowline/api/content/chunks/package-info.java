/** Private chunk stores for data that must not become content. */
@NullMarked
@Version("1.0.0")
package org.bowline.api.content.chunks;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.versioning.Version;
