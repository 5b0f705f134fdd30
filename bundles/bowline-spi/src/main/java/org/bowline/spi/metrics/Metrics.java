package org.bowline.spi.metrics;

import org.osgi.annotation.versioning.ProviderType;

/**
 * Receives the samples of one scrape. Call a method once for each combination of labels. An
 * {@link IllegalArgumentException} is thrown if a name is not valid in Prometheus. Not thread-safe.
 */
@ProviderType
public interface Metrics {
    /**
     * Adds a gauge sample.
     *
     * @param labels alternating label names and values
     */
    void gauge(String name, String help, Number value, String... labels);

    /** Like {@link #gauge}, but for a value that only increases until the agent restarts. */
    void counter(String name, String help, Number value, String... labels);
}
