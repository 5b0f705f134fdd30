/** The {@code site:} commands, which show, change and revert the settings of the group and of this host. */
@Header(name = "Karaf-Commands", value = "${@package}")
@NullMarked
package org.bowline.shell.site;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Header;
