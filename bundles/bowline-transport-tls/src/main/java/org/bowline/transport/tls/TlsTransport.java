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
 * TLS 1.3 with a key on both sides ({@link TlsProfile}). Every channel is a TCP connection and a full handshake of its
 * own: nothing is resumed, so that trust is asked each time.
 *
 * <p>A stop closes every channel, dialled or accepted.
 */
@Component(configurationPid = TlsTransport.PID, configurationPolicy = ConfigurationPolicy.REQUIRE)
@Designate(ocd = TlsTransport.Config.class)
public final class TlsTransport implements Transport {
    static final String PID = "bowline.transport.tls";
    static final String NAME = "tls";

    private static final Logger LOG = LoggerFactory.getLogger(TlsTransport.class);
    /** What JSSE says where a signature does not fit the certificate, which has no class of its own. */
    private static final String BAD_SIGNATURE = "CertificateVerify";

    /** Where it listens, and how many connections it accepts. */
    @ObjectClassDefinition(name = "Bowline TLS transport")
    public @interface Config {
        @AttributeDefinition(name = "TCP port", min = "1", max = "65535")
        int port();

        @AttributeDefinition(
                name = "Address it listens on",
                description = "An IP address, never a name; 0.0.0.0 for all.")
        String bind() default "0.0.0.0";

        @AttributeDefinition(
                name = "Connections of one address",
                description = "One over it is closed. A host needs some ten with each other host.",
                min = "1")
        int connections_per_source() default 256;

        @AttributeDefinition(
                name = "Connections whose handshake is not done",
                description = "Each has a thread. One address may have half of them.",
                min = "2")
        int half_open() default 64;

        @AttributeDefinition(name = "Longest handshake, in ms", min = "1")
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
            throw new IllegalArgumentException("no " + protocol + " to " + endpoint + " over TLS");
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
                throw deadline.expired() ? ConnectionDeadlines.late(timeout, e) : peer.explain(e, BAD_SIGNATURE);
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
        SSLSocket tls = (SSLSocket) profile.forOne(peer)
                .getSocketFactory()
                .createSocket(raw, IpLiteral.of(address.getAddress()), address.getPort(), true);
        tls.setSSLParameters(TlsProfile.dialling(protocol));
        tls.startHandshake();
        return new TlsChannel(raw, tls, connectTime, channel -> dialled.remove(raw));
    }

    @Override
    public synchronized Closeable listen(Acceptor acceptor) throws IOException {
        if (listener != null && !listener.isClosed()) {
            throw new IllegalStateException("TLS listens already, on port " + listener.port());
        }
        listener = new TlsListener(profile, trust, deadlines, config, acceptor);
        listener.start();
        return listener;
    }

    /** Closes it without waiting, and with it every read and write that waits on it. */
    static void close(Closeable socket) {
        try {
            socket.close();
        } catch (IOException e) {
            LOG.debug("A socket did not close well", e);
        }
    }
}
