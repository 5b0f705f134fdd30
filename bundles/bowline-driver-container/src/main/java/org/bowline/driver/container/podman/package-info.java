/** Keeps pods running with podman's command line. */
@NullMarked
package org.bowline.driver.container.podman;

import org.jspecify.annotations.NullMarked;
