/** The {@code diag:} commands, which check whether a host is reachable and show its modules and audit log. */
@Header(name = "Karaf-Commands", value = "${@package}")
@NullMarked
package org.bowline.shell.diag;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Header;
