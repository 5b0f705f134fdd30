package org.bowline.spi.monitoring;

import org.osgi.annotation.versioning.ProviderType;

/**
 * Reports whether this host's agent has started. The REST module provides this service, and returns the same answer at
 * {@code /api/v1/health}.
 *
 * <p>Thread-safe, and never blocks.
 *
 * @since 2.5
 */
@ProviderType
public interface Readiness {
    /** Returns whether all modules have finished starting, and the host can link and store content. */
    boolean ready();
}
