/** The commands {@code host:}: this machine as a whole. */
@Header(name = "Karaf-Commands", value = "${@package}")
@NullMarked
package org.bowline.shell.host;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Header;
