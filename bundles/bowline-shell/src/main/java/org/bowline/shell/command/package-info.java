/** Base classes and completers shared by this module's commands. They supplement {@code org.bowline.spi.shell}. */
@Header(name = "Karaf-Commands", value = "${@package}")
@NullMarked
package org.bowline.shell.command;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Header;
