/** The control-plane logic that adds nodes to the cluster and removes them, one at a time. */
@NullMarked
package org.bowline.cluster.leader;

import org.jspecify.annotations.NullMarked;
