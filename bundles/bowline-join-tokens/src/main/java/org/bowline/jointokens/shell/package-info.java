/** The commands that list, create and revoke join tokens. */
@Header(name = "Karaf-Commands", value = "${@package}")
@NullMarked
package org.bowline.jointokens.shell;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Header;
