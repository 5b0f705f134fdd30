/** The commands {@code diag:}: whether a host answers, its bundles, and what was done and refused. */
@Header(name = "Karaf-Commands", value = "${@package}")
@NullMarked
package org.bowline.shell.diag;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Header;
