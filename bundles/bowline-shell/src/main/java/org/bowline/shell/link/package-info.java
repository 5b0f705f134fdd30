/** The {@code link:} commands, which generate tokens, link, list and unlink hosts, and handle takeovers. */
@Header(name = "Karaf-Commands", value = "${@package}")
@NullMarked
package org.bowline.shell.link;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Header;
