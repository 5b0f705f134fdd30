/** The commands for health checks, alerts, logs and the support bundle. */
@Header(name = "Karaf-Commands", value = "${@package}")
@NullMarked
package org.bowline.monitoring.shell;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Header;
