/** Base classes and completers that this module's commands share, in addition to {@code org.bowline.spi.shell}. */
@Header(name = "Karaf-Commands", value = "${@package}")
@NullMarked
package org.bowline.shell.command;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Header;
