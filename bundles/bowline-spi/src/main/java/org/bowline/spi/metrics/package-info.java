/**
 * The extension point for metrics. A module adds metrics by registering a {@link org.bowline.spi.metrics.MetricSource}
 * service.
 */
@NullMarked
@Version("1.0.0")
package org.bowline.spi.metrics;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.versioning.Version;
