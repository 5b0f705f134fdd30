/** Keeps one process running, even across crashes and updates of the agent. */
@NullMarked
package org.bowline.driver.process.run;

import org.jspecify.annotations.NullMarked;
