package org.bowline.itests.release;

import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import org.bowline.api.identity.Endpoint;
import org.bowline.api.identity.HostId;
import org.bowline.api.transport.Channel;
import org.bowline.api.transport.Transport;

/**
 * Replaces the TLS transport's component in a faulty release. It starts normally, but neither makes nor accepts
 * connections. Thread-safe.
 */
public final class UnreachableTransport implements Transport {
    private volatile int port;

    /** Called by Declarative Services. */
    void activate(Map<String, Object> properties) {
        port = Integer.parseInt(String.valueOf(properties.get("port")));
    }

    @Override
    public String name() {
        return "tls";
    }

    @Override
    public int port() {
        return port;
    }

    @Override
    public Channel open(Endpoint endpoint, HostId expected, String protocol, Duration timeout) throws IOException {
        throw new IOException("this test release deliberately refuses to connect");
    }

    @Override
    public Closeable listen(Acceptor acceptor) {
        return () -> {};
    }
}
