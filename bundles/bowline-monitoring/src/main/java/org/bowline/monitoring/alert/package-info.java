/** Sends alerts to a webhook or a command, once per group. */
@NullMarked
package org.bowline.monitoring.alert;

import org.jspecify.annotations.NullMarked;
