/** The {@code site:} commands, which show, change and revert group and host settings. */
@Header(name = "Karaf-Commands", value = "${@package}")
@NullMarked
package org.bowline.shell.site;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Header;
