package com.example.tls;

import java.io.Closeable;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import javax.net.ssl.SSLSocket;
import org.bowline.api.identity.Endpoint;
import org.bowline.api.identity.HostId;
import org.bowline.api.identity.Identity;
import org.bowline.api.identity.IpLiteral;
import org.bowline.api.identity.Trust;
import org.bowline.api.transport.Channel;
import org.bowline.api.transport.Transport;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.ConfigurationPolicy;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;

/**
 * A TLS 1.3 transport that uses only the Java platform. It has the same name, port and wire protocol as the built-in
 * {@code tls} transport, so that hosts can communicate during the rollout.
 *
 * <p>The built-in transport is more robust and reports better errors. In this one, a single address can exhaust all
 * handshake slots, and a rejected peer is disconnected without being told why.
 */
@Component(configurationPid = "bowline.transport.tls", configurationPolicy = ConfigurationPolicy.REQUIRE)
public final class JdkTransport implements Transport {
    /** The {@code tls} settings from the host's configuration file. */
    public @interface Config {
        int port();

        String bind() default "0.0.0.0";
    }

    private final Trust trust;
    private final Config config;
    private final Handshakes handshakes;
    private final Set<Closeable> open = ConcurrentHashMap.newKeySet();

    @Activate
    public JdkTransport(@Reference Identity identity, @Reference Trust trust, Config config) {
        this.trust = trust;
        this.config = config;
        handshakes = new Handshakes(identity);
    }

    @Deactivate
    void stop() {
        handshakes.close();
        open.forEach(JdkListener::closeSocket);
    }

    @Override
    public String name() {
        return "tls";
    }

    @Override
    public int port() {
        return config.port();
    }

    @Override
    public Channel open(Endpoint endpoint, HostId expected, String protocol, Duration timeout) throws IOException {
        InetSocketAddress address = new InetSocketAddress(address(endpoint.ip()), endpoint.port());
        Socket raw = new Socket();
        open.add(raw);
        try {
            SSLSocket tls = handshakes.dial(raw, address, expected, protocol, timeout);
            return new JdkChannel(raw, tls, () -> open.remove(raw));
        } catch (IOException e) {
            open.remove(raw);
            JdkListener.closeSocket(raw);
            throw e;
        }
    }

    @Override
    public Closeable listen(Acceptor acceptor) throws IOException {
        JdkListener listener = new JdkListener(
                new ServerSocket(config.port(), JdkListener.BACKLOG, address(config.bind())),
                handshakes,
                trust,
                acceptor);
        open.add(listener);
        return listener;
    }

    private static InetAddress address(String ip) throws UnknownHostException {
        return IpLiteral.parse(ip).orElseThrow(() -> new UnknownHostException(ip + " is not an IP address"));
    }
}
