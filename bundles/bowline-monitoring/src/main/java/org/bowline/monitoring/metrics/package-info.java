/** Metrics for Prometheus. */
@NullMarked
package org.bowline.monitoring.metrics;

import org.jspecify.annotations.NullMarked;
