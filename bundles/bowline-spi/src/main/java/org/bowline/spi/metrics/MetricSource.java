package org.bowline.spi.metrics;

import java.io.IOException;
import org.osgi.annotation.versioning.ConsumerType;

/** A service that adds metrics to {@code GET /api/v1/metrics}. */
@ConsumerType
public interface MetricSource {
    /**
     * The service property that names the source in {@code bowline_module_up}; by default the symbolic name of its
     * bundle. That metric is 0 while the source's component is unsatisfied or {@link #collect} fails.
     */
    String MODULE = "bowline.metrics.module";

    /**
     * Called for each scrape, possibly concurrently; it should return quickly. If it throws, its samples are dropped.
     */
    void collect(Metrics metrics) throws IOException;
}
