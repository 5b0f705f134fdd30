package org.bowline.transport.tls;

import java.io.Closeable;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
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
import org.bowline.api.transport.ExpectedPeer;
import org.bowline.api.transport.Transport;
import org.bowline.base.connection.ConnectionDeadlines;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.ConfigurationPolicy;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.metatype.annotations.AttributeDefinition;
import org.osgi.service.metatype.annotations.Designate;
import org.osgi.service.metatype.annotations.ObjectClassDefinition;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * TLS 1.3 with mutual key authentication ({@link TlsProfile}). Each channel has its own TCP connection and a full
 * handshake. Sessions are never resumed, so trust is checked every time.
 *
 * <p>Stopping the transport closes all incoming and outgoing channels.
 */
@Component(configurationPid = TlsTransport.PID, configurationPolicy = ConfigurationPolicy.REQUIRE)
@Designate(ocd = TlsTransport.Config.class)
public final class TlsTransport implements Transport {
    static final String PID = "bowline.transport.tls";
    static final String NAME = "tls";

    private static final Logger LOG = LoggerFactory.getLogger(TlsTransport.class);
    /** Part of JSSE's message for a signature that does not match the certificate. There is no specific exception. */
    private static final String BAD_SIGNATURE = "CertificateVerify";

    /** The listen address and the connection limits. */
    @ObjectClassDefinition(name = "Bowline TLS transport")
    public @interface Config {
        @AttributeDefinition(name = "TCP port", min = "1", max = "65535")
        int port();

        @AttributeDefinition(name = "Listen address", description = "An IP address (not a name), or 0.0.0.0 for all.")
        String bind() default "0.0.0.0";

        @AttributeDefinition(
                name = "Maximum connections per address",
                description = "Connections beyond this limit are closed. A host needs about ten connections per peer.",
                min = "1")
        int connections_per_source() default 256;

        @AttributeDefinition(
                name = "Maximum concurrent handshakes",
                description = "Each handshake needs a thread. A single address may use up to half of this limit.",
                min = "2")
        int half_open() default 64;

        @AttributeDefinition(name = "Handshake timeout, in ms", min = "1")
        int handshake_timeout_ms() default 10_000;
    }

    private final Trust trust;
    private final Config config;
    private final TlsProfile profile;
    private final HandshakeWarmUp warmUp;
    private final ConnectionDeadlines deadlines = new ConnectionDeadlines("bowline-tls-deadline");
    private final Set<Socket> dialled = ConcurrentHashMap.newKeySet();
    private @Nullable TlsListener listener; // guarded by this

    @Activate // wiring only
    public TlsTransport(@Reference Identity identity, @Reference Trust trust, Config config) {
        this.trust = trust;
        this.config = config;
        profile = new TlsProfile(identity);
        warmUp = new HandshakeWarmUp(profile, identity.id());
    }

    @Activate
    void start() {
        warmUp.start();
    }

    @Deactivate
    void stop() {
        warmUp.stop();
        synchronized (this) {
            if (listener != null) {
                listener.close();
            }
        }
        deadlines.close();
        dialled.forEach(TlsTransport::close);
    }

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public synchronized int port() {
        return listener == null ? config.port() : listener.port();
    }

    @Override
    public Channel open(Endpoint endpoint, HostId expected, String protocol, Duration timeout) throws IOException {
        if (!endpoint.transport().equals(NAME) || !Channel.isProtocol(protocol)) {
            throw new IllegalArgumentException("cannot open " + protocol + " to " + endpoint + " over TLS");
        }
        InetSocketAddress address =
                new InetSocketAddress(IpLiteral.parse(endpoint.ip()).orElseThrow(), endpoint.port());
        BufferedSocket raw = new BufferedSocket();
        dialled.add(raw);
        boolean open = false;
        try (var deadline = deadlines.closeAfter(timeout, () -> close(raw))) {
            ExpectedPeer peer = new ExpectedPeer(expected, protocol);
            try {
                Channel channel = dial(raw, address, peer, protocol, timeout);
                open = true;
                return channel;
            } catch (IOException e) {
                throw deadline.expired()
                        ? ConnectionDeadlines.timeoutException(timeout, e)
                        : peer.explain(e, BAD_SIGNATURE);
            }
        } finally {
            if (!open) {
                dialled.remove(raw);
                close(raw);
            }
        }
    }

    private Channel dial(
            BufferedSocket raw, InetSocketAddress address, ExpectedPeer peer, String protocol, Duration timeout)
            throws IOException {
        TlsProfile.applyTo(raw);
        long began = System.nanoTime();
        raw.connect(address, (int) Math.min(Integer.MAX_VALUE, Math.max(1, timeout.toMillis())));
        Duration connectTime = Duration.ofNanos(System.nanoTime() - began);
        SSLSocket tls = (SSLSocket) profile.forPeer(peer)
                .getSocketFactory()
                .createSocket(raw, IpLiteral.of(address.getAddress()), address.getPort(), true);
        tls.setSSLParameters(TlsProfile.dialling(protocol));
        tls.startHandshake();
        return new TlsChannel(raw, tls, connectTime, channel -> dialled.remove(raw));
    }

    @Override
    public synchronized Closeable listen(Acceptor acceptor) throws IOException {
        if (listener != null && !listener.isClosed()) {
            throw new IllegalStateException("TLS is already listening on port " + listener.port());
        }
        listener = new TlsListener(profile, trust, deadlines, config, acceptor);
        listener.start();
        return listener;
    }

    /** Closes the socket without blocking. Any pending read or write then fails. */
    static void close(Closeable socket) {
        try {
            socket.close();
        } catch (IOException e) {
            LOG.debug("Failed to close a socket", e);
        }
    }
}
