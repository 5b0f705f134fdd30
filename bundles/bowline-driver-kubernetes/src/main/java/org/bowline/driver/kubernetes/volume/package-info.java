/** The local volumes of all linked hosts. Volumes outlive the cluster that created them. */
@NullMarked
package org.bowline.driver.kubernetes.volume;

import org.jspecify.annotations.NullMarked;
