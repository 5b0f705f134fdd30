package org.bowline.transport.tls;

import java.nio.ByteBuffer;
import java.security.MessageDigest;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult.HandshakeStatus;
import javax.net.ssl.SSLException;
import org.bowline.api.identity.HostId;
import org.bowline.api.transport.ExpectedPeer;
import org.bowline.base.hash.Sha256;
import org.bowline.base.thread.NamedThreads;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Performs in-memory handshakes at startup, so that the first peer does not have to wait for class loading or for
 * compilation of the elliptic curve code.
 *
 * <p>Measured on JDK 17 with SerialGC and two cores, the handshakes take 0.45 s of CPU time. They reduce the CPU time
 * of the first handshake from 0.40 s to 0.10-0.16 s, and the elapsed time from 0.3-1.3 s to 0.06 s.
 *
 * <p>The JVM uses the processor's AES and SHA instructions only after it has counted enough calls, and is many times
 * slower until then. Many short records reach that count much more cheaply than the first megabytes of a transfer.
 *
 * <p>Owns the thread {@code bowline-tls-warmup}, which exits when done.
 */
final class HandshakeWarmUp {
    private static final Logger LOG = LoggerFactory.getLogger(HandshakeWarmUp.class);
    private static final String PROTOCOL = "warm-up/1";
    private static final int HANDSHAKES = 3;
    private static final long PAYLOAD = 256 << 10; // bytes each way
    private static final int BLOCK = 256; // bytes per record

    private final TlsProfile profile;
    private final HostId self;
    private final int handshakes;
    private final long payload;
    private final Thread thread = new NamedThreads("bowline-tls-warmup").newThread(this::run);
    private volatile boolean stopped;

    HandshakeWarmUp(TlsProfile profile, HostId self) {
        this(profile, self, HANDSHAKES, PAYLOAD);
    }

    HandshakeWarmUp(TlsProfile profile, HostId self, int handshakes, long payload) {
        this.profile = profile;
        this.self = self;
        this.handshakes = handshakes;
        this.payload = payload;
        thread.setPriority(Thread.MIN_PRIORITY);
    }

    void start() {
        thread.start();
    }

    /** Asks the thread to stop. */
    void stop() {
        stopped = true;
    }

    void run() {
        try {
            for (int left = handshakes; left > 0 && !stopped; left--) {
                exchange(left == 1 ? payload : 0);
            }
        } catch (SSLException e) {
            LOG.warn("The TLS warm-up failed; the first connections will be slow", e);
        }
    }

    void exchange(long bytes) throws SSLException {
        ExpectedPeer itself = new ExpectedPeer(self, PROTOCOL);
        Side client = new Side(profile.forPeer(itself).createSSLEngine());
        client.engine.setUseClientMode(true);
        client.engine.setSSLParameters(TlsProfile.dialling(PROTOCOL));
        Side server = new Side(profile.forPeer(itself).createSSLEngine());
        server.engine.setUseClientMode(false);
        server.engine.setSSLParameters(TlsProfile.accepting());
        server.engine.setHandshakeApplicationProtocolSelector((engine, offered) -> TlsProfile.choose(offered));
        client.engine.beginHandshake();
        server.engine.beginHandshake();
        while (!stopped && (client.inHandshake() || server.inHandshake())) {
            client.step(server);
            server.step(client);
        }
        ByteBuffer block = ByteBuffer.allocate(BLOCK);
        MessageDigest sha = Sha256.digest();
        for (long done = 0; done < bytes && !stopped; done += BLOCK) {
            client.send(block.rewind(), server);
            server.send(block.rewind(), client);
            sha.update(block.array());
        }
    }

    /** One end of the connection, with its unread input. */
    private static final class Side {
        private final SSLEngine engine;
        private final ByteBuffer received;
        private final ByteBuffer plain;

        Side(SSLEngine engine) {
            this.engine = engine;
            received = ByteBuffer.allocate(2 * engine.getSession().getPacketBufferSize());
            plain = ByteBuffer.allocate(2 * engine.getSession().getApplicationBufferSize());
        }

        boolean inHandshake() {
            return engine.getHandshakeStatus() != HandshakeStatus.NOT_HANDSHAKING;
        }

        void step(Side other) throws SSLException {
            switch (engine.getHandshakeStatus()) {
                case NEED_TASK -> engine.getDelegatedTask().run();
                case NEED_WRAP -> engine.wrap(ByteBuffer.allocate(0), other.received);
                default -> receive();
            }
        }

        void send(ByteBuffer block, Side other) throws SSLException {
            engine.wrap(block, other.received);
            other.receive();
        }

        private void receive() throws SSLException {
            plain.clear();
            received.flip();
            engine.unwrap(received, plain);
            received.compact();
        }
    }
}
