/** The state of the cluster as Kubernetes and the nodes report it. */
@NullMarked
package org.bowline.driver.kubernetes.status;

import org.jspecify.annotations.NullMarked;
