/** This host's view of the {@code cluster} slice. */
@NullMarked
package org.bowline.cluster.state;

import org.jspecify.annotations.NullMarked;
