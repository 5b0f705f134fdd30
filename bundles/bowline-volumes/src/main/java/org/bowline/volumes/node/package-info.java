/** The work of each host: taking, copying, verifying and extracting snapshots. */
@NullMarked
package org.bowline.volumes.node;

import org.jspecify.annotations.NullMarked;
