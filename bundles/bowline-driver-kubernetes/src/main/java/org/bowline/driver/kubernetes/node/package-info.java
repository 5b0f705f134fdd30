/** Runs the Kubernetes daemons on this host. */
@NullMarked
package org.bowline.driver.kubernetes.node;

import org.jspecify.annotations.NullMarked;
