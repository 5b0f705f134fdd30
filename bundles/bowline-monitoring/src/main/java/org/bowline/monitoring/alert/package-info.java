/** Tells a webhook or a command about events that need a person, once for the group. */
@NullMarked
package org.bowline.monitoring.alert;

import org.jspecify.annotations.NullMarked;
