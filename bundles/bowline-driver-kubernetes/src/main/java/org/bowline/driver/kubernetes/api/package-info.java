/** Access to the Kubernetes cluster for other modules. */
@NullMarked
@Version("4.2.0")
package org.bowline.driver.kubernetes.api;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.versioning.Version;
