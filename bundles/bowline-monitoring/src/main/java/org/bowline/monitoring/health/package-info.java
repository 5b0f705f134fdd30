/** Runs health checks by tag, and integrates them with Apache Felix Health Checks. */
@NullMarked
package org.bowline.monitoring.health;

import org.jspecify.annotations.NullMarked;
