package org.bowline.transport.ssh;

import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import org.bowline.api.identity.Endpoint;
import org.bowline.api.identity.HostId;
import org.bowline.api.identity.Identity;
import org.bowline.api.identity.Trust;
import org.bowline.api.transport.Channel;
import org.bowline.api.transport.Transport;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.ConfigurationPolicy;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.metatype.annotations.AttributeDefinition;
import org.osgi.service.metatype.annotations.Designate;
import org.osgi.service.metatype.annotations.ObjectClassDefinition;

/**
 * SSH with mutual key authentication ({@link SshProfile}). Each channel has its own connection, even though SSH
 * supports multiplexing. This way, a stalled peer, a lost packet or rekeying delays only one channel, and closing never
 * blocks. It also means that trust is checked for every channel, and that an untrusted peer is disconnected as soon as
 * pairing finishes.
 *
 * <p>Stopping the transport closes all incoming and outgoing channels.
 */
@Component(configurationPid = SshTransport.PID, configurationPolicy = ConfigurationPolicy.REQUIRE)
@Designate(ocd = SshTransport.Config.class)
public final class SshTransport implements Transport {
    static final String PID = "bowline.transport.ssh";
    static final String NAME = "ssh";

    /** The listen address and the connection limits. */
    @ObjectClassDefinition(name = "Bowline SSH transport")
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
                name = "Maximum connections without an open channel",
                description = "A single address may use up to half of this limit.",
                min = "2")
        int half_open() default 64;

        @AttributeDefinition(name = "Handshake timeout, in ms", min = "1")
        int handshake_timeout_ms() default 10_000;
    }

    private final Trust trust;
    private final Config config;
    private final SshProfile profile;
    private final SshThreads threads;
    private final SshDialler dialler;
    private @Nullable SshListener listener; // guarded by this

    @Activate // wiring only
    public SshTransport(@Reference Identity identity, @Reference Trust trust, Config config) {
        this(identity, trust, config, SshProfile.BYTES_PER_KEY);
    }

    /** @param bytesPerKey the number of bytes that one side sends before rekeying */
    SshTransport(Identity identity, Trust trust, Config config, long bytesPerKey) {
        this.trust = trust;
        this.config = config;
        profile = new SshProfile(identity, bytesPerKey);
        threads = new SshThreads(trust);
        dialler = new SshDialler(profile, threads);
    }

    @Deactivate
    void stop() throws IOException {
        synchronized (this) {
            if (listener != null) {
                listener.close();
            }
        }
        dialler.stop();
        threads.stop();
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
            throw new IllegalArgumentException("cannot open " + protocol + " to " + endpoint + " over SSH");
        }
        return dialler.open(endpoint, expected, protocol, timeout);
    }

    @Override
    public synchronized Closeable listen(Acceptor acceptor) throws IOException {
        if (listener != null && !listener.isClosed()) {
            throw new IllegalStateException("SSH is already listening on port " + listener.port());
        }
        listener = new SshListener(profile, trust, threads, config, acceptor);
        return listener;
    }
}
