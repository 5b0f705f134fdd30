package org.bowline.spi.metrics;

import java.io.IOException;
import org.osgi.annotation.versioning.ConsumerType;

/** A service that adds metrics to {@code GET /api/v1/metrics}. */
@ConsumerType
public interface MetricSource {
    /**
     * The service property that names the source in the {@code bowline_module_up} metric. Defaults to the symbolic name
     * of the source's OSGi bundle. The metric is 0 while the source's component is unsatisfied or {@link #collect}
     * fails.
     */
    String MODULE = "bowline.metrics.module";

    /**
     * Adds the current samples. Called for each scrape, possibly concurrently, and should return quickly. If this
     * method throws, its samples are dropped.
     */
    void collect(Metrics metrics) throws IOException;
}
