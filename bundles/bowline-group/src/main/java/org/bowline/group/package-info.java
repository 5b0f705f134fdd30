/** Group membership and the replicated state that all members share. */
@NullMarked
package org.bowline.group;

import org.jspecify.annotations.NullMarked;
