/** The work of the control plane: scheduling, retention and restores. */
@NullMarked
package org.bowline.snapshots.control;

import org.jspecify.annotations.NullMarked;
