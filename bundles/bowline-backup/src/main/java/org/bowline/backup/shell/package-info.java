/** The commands {@code host:backup} and {@code host:restore}. */
@Header(name = "Karaf-Commands", value = "${@package}")
@NullMarked
package org.bowline.backup.shell;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Header;
