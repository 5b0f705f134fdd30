/** The commands for site packages and receipts. */
@Header(name = "Karaf-Commands", value = "${@package}")
@NullMarked
package org.bowline.site.shell;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Header;
