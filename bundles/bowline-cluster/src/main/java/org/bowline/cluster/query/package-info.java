/** Queries nodes for data that is not in the replicated log: preflight checks, logs and credentials. */
@NullMarked
package org.bowline.cluster.query;

import org.jspecify.annotations.NullMarked;
