package org.bowline.testkit.transport;

import java.io.IOException;
import java.util.Map;
import org.bowline.api.identity.Identity;
import org.bowline.api.identity.Trust;
import org.bowline.api.transport.Transport;

/** Creates and stops the transports under test. */
public interface TransportFactory {
    /** @param config the transport's configuration values by name; defaults apply to any that are omitted */
    Transport create(Identity identity, Trust trust, Map<String, Object> config);

    void stop(Transport transport) throws IOException;
}
