/** Access to volumes and their snapshots for other modules. */
@NullMarked
@Version("1.0.0")
package org.bowline.volumes.api;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.versioning.Version;
