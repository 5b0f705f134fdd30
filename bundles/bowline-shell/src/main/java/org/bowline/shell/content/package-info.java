/** The {@code content:} commands, which list, upload, download and remove content and show its sync state. */
@Header(name = "Karaf-Commands", value = "${@package}")
@NullMarked
package org.bowline.shell.content;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Header;
