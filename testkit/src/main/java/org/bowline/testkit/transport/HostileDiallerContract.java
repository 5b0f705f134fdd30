package org.bowline.testkit.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.Closeable;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.bowline.api.identity.Endpoint;
import org.bowline.api.identity.Identity;
import org.bowline.api.transport.Channel;
import org.bowline.api.transport.Transport;
import org.bowline.api.transport.WrongKeyException;
import org.bowline.testkit.BorrowedIdentity;
import org.bowline.testkit.TestIdentity;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Verifies that a hostile client cannot prevent a well-behaved host from connecting. */
public abstract class HostileDiallerContract {
    private final TransportFactory factory;
    protected TransportHost honest;
    protected TransportHost target;
    /** Closed after each test. */
    protected final List<Closeable> opened = new ArrayList<>();

    protected HostileDiallerContract(TransportFactory factory) {
        this.factory = factory;
    }

    /** Returns the first bytes of an incomplete handshake. */
    protected abstract byte[] partialHandshake();

    /** Whether a server may send these bytes to a client that never completed the handshake. */
    protected abstract boolean isGreeting(byte[] received);

    @BeforeEach
    protected void linkTwoHosts() throws Exception {
        honest = new TransportHost(factory);
        target = new TransportHost(factory);
        TransportHost.link(honest, target);
    }

    @AfterEach
    protected void honestHostsAreStillAccepted() throws Exception {
        assertThat(target.hasNoPendingChannels()).isTrue();
        try {
            assertHonestIsAccepted();
        } finally {
            for (Closeable one : opened) {
                one.close();
            }
            honest.close();
            target.close();
        }
    }

    private void assertHonestIsAccepted() throws Exception {
        try (Channel dialled = honest.dial(target, "feed/1");
                Channel accepted = target.accepted()) {
            accepted.output().write(1);
            assertThat(dialled.input().read()).isEqualTo(1);
        }
    }

    @Test
    protected void aServerThatPresentsAnotherHostsKeyIsRejected() throws Exception {
        Identity thief = new BorrowedIdentity(target.identity.certificate(), new TestIdentity());
        Transport impostor = factory.create(thief, target.trust, TransportHost.CONFIG);
        try (Closeable listener = impostor.listen(Channel::close)) {
            Endpoint there = new Endpoint(impostor.name(), "127.0.0.1", impostor.port());

            assertThatThrownBy(() -> honest.dial(there, target.id(), "pair/1"))
                    .isInstanceOf(WrongKeyException.class)
                    .hasMessageContaining("does not own its key");
        } finally {
            factory.stop(impostor);
        }
    }

    @Test
    protected void garbageIsRefused() throws Exception {
        assertGarbageIsRefusedAfter(new byte[0]);
    }

    protected void assertGarbageIsRefusedAfter(byte[] begin) throws IOException {
        byte[] garbage = new byte[100_000];
        new Random(3).nextBytes(garbage);
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), target.transport.port())) {
            socket.getOutputStream().write(begin);
            assertThatThrownBy(() -> {
                        while (true) {
                            socket.getOutputStream().write(garbage);
                        }
                    })
                    .isInstanceOf(IOException.class);
        }
    }

    @Test
    protected void aSlowHandshakeIsCutOff() throws Exception {
        try (TransportHost hasty = new TransportHost(factory, Map.of("handshake_timeout_ms", 400));
                Socket socket = new Socket(InetAddress.getLoopbackAddress(), hasty.transport.port())) {
            socket.getOutputStream().write(partialHandshake());
            socket.setSoTimeout((int) TransportHost.LIMIT.toMillis());

            assertThat(isGreeting(socket.getInputStream().readAllBytes())).isTrue();
        } catch (SocketException e) { // closing with unread data causes a reset
            assertThat(e).hasMessageContaining("reset");
        }
    }

    @Test
    protected void idleConnectionsDoNotLockOutOtherHosts() throws Exception {
        for (int i = 0; i < 200; i++) {
            opened.add(new Socket(InetAddress.getLoopbackAddress(), target.transport.port()));
        }
        await().ignoreExceptions().untilAsserted(this::assertHonestIsAccepted);
    }

    @Test
    protected void connectionsPerAddressAreLimited() throws Exception {
        try (TransportHost strict = new TransportHost(factory, Map.of("connections_per_source", 2))) {
            TransportHost.link(honest, strict);
            Channel first = honest.dial(strict, "feed/1");
            Channel second = honest.dial(strict, "feed/1");
            strict.accepted();
            strict.accepted();

            assertThatThrownBy(() -> honest.dial(strict, "feed/1").input().read())
                    .isInstanceOf(IOException.class);
            first.close();
            second.close();
        } finally {
            TransportHost.link(honest, target);
        }
    }
}
