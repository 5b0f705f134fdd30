/** The pod network, the virtual IP and the detection of lost hosts. */
@NullMarked
package org.bowline.driver.kubernetes.network;

import org.jspecify.annotations.NullMarked;
