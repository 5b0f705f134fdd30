/** The {@code user:} commands, which manage users, sessions and API tokens. */
@Header(name = "Karaf-Commands", value = "${@package}")
@NullMarked
package org.bowline.shell.user;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Header;
