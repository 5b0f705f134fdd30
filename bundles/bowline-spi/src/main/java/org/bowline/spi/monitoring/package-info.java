/** The extension points for site-wide health checks and support bundles. */
@NullMarked
@Version("2.5.0")
package org.bowline.spi.monitoring;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.versioning.Version;
