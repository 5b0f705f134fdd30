/** The replicated state of the group's releases and rollouts. */
@NullMarked
package org.bowline.update.state;

import org.jspecify.annotations.NullMarked;
