/** Moves the pods off a node before its host is rebooted. */
@NullMarked
package org.bowline.driver.kubernetes.drain;

import org.jspecify.annotations.NullMarked;
