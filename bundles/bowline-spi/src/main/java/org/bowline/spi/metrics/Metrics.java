package org.bowline.spi.metrics;

import org.osgi.annotation.versioning.ProviderType;

/**
 * Receives the samples of one scrape. Call a method once for each combination of labels. Names must be valid in
 * Prometheus, else {@link IllegalArgumentException} is thrown. Not thread-safe.
 */
@ProviderType
public interface Metrics {
    /** @param labels alternating names and values */
    void gauge(String name, String help, Number value, String... labels);

    /** Like {@link #gauge}, for a value that only grows until the agent restarts. */
    void counter(String name, String help, Number value, String... labels);
}
