/** The {@code app:*} commands. */
@Header(name = "Karaf-Commands", value = "${@package}")
@NullMarked
package org.bowline.applications.shell;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Header;
