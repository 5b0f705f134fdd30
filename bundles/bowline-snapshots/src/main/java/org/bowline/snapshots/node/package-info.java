/** The work of each host: taking, copying, verifying and extracting snapshots. */
@NullMarked
package org.bowline.snapshots.node;

import org.jspecify.annotations.NullMarked;
