/** Who may use the Kubernetes API: the issued kubeconfigs, their bindings, and the denial of revoked certificates. */
@NullMarked
package org.bowline.driver.kubernetes.access;

import org.jspecify.annotations.NullMarked;
