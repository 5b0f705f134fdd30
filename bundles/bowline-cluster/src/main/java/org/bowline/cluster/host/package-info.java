/** Manages this host's own role in the cluster. */
@NullMarked
package org.bowline.cluster.host;

import org.jspecify.annotations.NullMarked;
