/** What a control-plane node asks other hosts and the log does not have: checks for a plan, logs, credentials. */
@NullMarked
package org.bowline.cluster.query;

import org.jspecify.annotations.NullMarked;
