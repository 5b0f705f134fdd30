/** The {@code op:} commands, which list, follow and cancel the long-running operations of all modules. */
@Header(name = "Karaf-Commands", value = "${@package}")
@NullMarked
package org.bowline.shell.operation;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Header;
