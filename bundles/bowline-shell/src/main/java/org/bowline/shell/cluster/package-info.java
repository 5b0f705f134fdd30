/** The {@code cluster:} commands, which show and change the group's cluster and its nodes. */
@Header(name = "Karaf-Commands", value = "${@package}")
@NullMarked
package org.bowline.shell.cluster;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Header;
