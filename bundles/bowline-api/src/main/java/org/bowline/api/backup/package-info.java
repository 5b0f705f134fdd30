/** The backup of a host, and its restore on another machine. */
@NullMarked
@Version("1.0.0")
package org.bowline.api.backup;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.versioning.Version;
