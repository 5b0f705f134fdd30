/** A connection to a Kubernetes API server, and the cache of typed objects that all modules on a host share. */
@NullMarked
@Version("1.1.0")
package org.bowline.kubernetes.client.api;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.versioning.Version;
