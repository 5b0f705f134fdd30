/** Health checks by tag, and their exchange with Apache Felix Health Checks. */
@NullMarked
package org.bowline.monitoring.health;

import org.jspecify.annotations.NullMarked;
