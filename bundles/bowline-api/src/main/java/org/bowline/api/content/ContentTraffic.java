package org.bowline.api.content;

import org.osgi.annotation.versioning.ProviderType;

/**
 * How many bytes of content this host has exchanged with other hosts, as they travelled: compressed, or as differences.
 * Both numbers begin at zero when the content module starts. Safe for use by any thread; no call waits.
 *
 * @since 3.1
 */
@ProviderType
public interface ContentTraffic {
    /** Bytes that came from other hosts. */
    long received();

    /** Bytes that went to other hosts. */
    long sent();
}
