/** How operators watch the hosts, and what they hand to those who help them. */
@NullMarked
@Version("1.0.0")
package org.bowline.api.monitoring;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.versioning.Version;
