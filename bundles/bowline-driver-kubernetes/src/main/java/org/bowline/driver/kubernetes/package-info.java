/** Runs upstream Kubernetes on the nodes of a cluster. See {@code docs/architecture.md} for the design. */
@NullMarked
package org.bowline.driver.kubernetes;

import org.jspecify.annotations.NullMarked;
