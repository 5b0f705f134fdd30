/** The {@code link:} commands for generating tokens, managing linked hosts and handling takeovers. */
@Header(name = "Karaf-Commands", value = "${@package}")
@NullMarked
package org.bowline.shell.link;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Header;
