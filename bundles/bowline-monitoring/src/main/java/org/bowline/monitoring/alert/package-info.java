/** Sends alerts to a webhook or a command. Each alert is sent by only one host in the group. */
@NullMarked
package org.bowline.monitoring.alert;

import org.jspecify.annotations.NullMarked;
