/** The driver that runs a cluster role as a process on the host. */
@NullMarked
package org.bowline.driver.process;

import org.jspecify.annotations.NullMarked;
