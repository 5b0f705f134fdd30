/** The command {@code site:time}. */
@Header(name = "Karaf-Commands", value = "${@package}")
@NullMarked
package org.bowline.time.shell;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Header;
