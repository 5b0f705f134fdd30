package org.bowline.api.content;

import org.osgi.annotation.versioning.ProviderType;

/**
 * Counts the content bytes that this host has exchanged with other hosts, after compression and delta encoding. Both
 * counters start at zero when the content module starts.
 *
 * <p>Thread-safe and non-blocking.
 *
 * @since 3.1
 */
@ProviderType
public interface ContentTraffic {
    /** Returns the number of bytes received from other hosts. */
    long received();

    /** Returns the number of bytes sent to other hosts. */
    long sent();
}
