package org.bowline.spi.monitoring;

import org.osgi.annotation.versioning.ProviderType;

/**
 * Provides the status that the Overview shows. The service exists while the monitoring module runs. Thread-safe.
 *
 * @since 2.2
 */
@ProviderType
public interface SiteStatusSource {
    /** Returns the status, in which an area is unknown if nothing reports it. Blocks on a voter, unless this is one. */
    SiteStatus read();
}
