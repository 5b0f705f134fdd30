/** Checks the network paths that applications use, from inside a pod on this node. */
@NullMarked
package org.bowline.driver.kubernetes.check;

import org.jspecify.annotations.NullMarked;
