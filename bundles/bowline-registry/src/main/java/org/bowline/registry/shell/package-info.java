/** The command {@code content:registry}. */
@Header(name = "Karaf-Commands", value = "${@package}")
@NullMarked
package org.bowline.registry.shell;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Header;
