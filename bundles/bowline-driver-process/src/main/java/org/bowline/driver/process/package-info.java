/** The driver of those roles that are a process on the host. */
@NullMarked
package org.bowline.driver.process;

import org.jspecify.annotations.NullMarked;
