/** The {@code ingress:*} commands. */
@Header(name = "Karaf-Commands", value = "${@package}")
@NullMarked
package org.bowline.ingress.shell;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Header;
