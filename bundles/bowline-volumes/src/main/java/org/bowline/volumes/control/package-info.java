/** The work of the control plane: scheduling, retention and restores. */
@NullMarked
package org.bowline.volumes.control;

import org.jspecify.annotations.NullMarked;
