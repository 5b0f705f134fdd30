/** The group's replicated state, the log entries that change it, and their serialised formats. */
@NullMarked
package org.bowline.group.state;

import org.jspecify.annotations.NullMarked;
