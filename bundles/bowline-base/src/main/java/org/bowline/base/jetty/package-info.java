/** Helpers shared by the modules that run a Jetty server. */
@NullMarked
package org.bowline.base.jetty;

import org.jspecify.annotations.NullMarked;
