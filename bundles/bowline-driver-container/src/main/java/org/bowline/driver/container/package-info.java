/** The driver that runs a Kubernetes manifest with podman. */
@NullMarked
package org.bowline.driver.container;

import org.jspecify.annotations.NullMarked;
