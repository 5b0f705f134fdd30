/** Manages the group's cluster: the role of each host, and the workload that this host runs. */
@NullMarked
package org.bowline.cluster;

import org.jspecify.annotations.NullMarked;
