/** The {@code update:} commands, which list releases and start, control and freeze rollouts. */
@Header(name = "Karaf-Commands", value = "${@package}")
@NullMarked
package org.bowline.shell.update;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Header;
