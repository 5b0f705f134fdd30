/** Clients for the Kubernetes API, etcd, other agents and the host's programs. */
@NullMarked
package org.bowline.driver.kubernetes.client;

import org.jspecify.annotations.NullMarked;
