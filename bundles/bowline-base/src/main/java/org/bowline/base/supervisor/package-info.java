/** Keeps one process running, even across crashes and updates of the agent. */
@NullMarked
package org.bowline.base.supervisor;

import org.jspecify.annotations.NullMarked;
