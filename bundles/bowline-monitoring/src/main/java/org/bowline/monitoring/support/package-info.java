/** The logs of the agents, and the support bundle. */
@NullMarked
package org.bowline.monitoring.support;

import org.jspecify.annotations.NullMarked;
