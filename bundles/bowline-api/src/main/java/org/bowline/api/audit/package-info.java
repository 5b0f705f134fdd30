/** The audit log. Each host keeps its own hash-chained log, and the logs are merged on request. */
@NullMarked
@Version("1.1.0")
package org.bowline.api.audit;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.versioning.Version;
