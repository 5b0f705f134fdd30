package org.bowline.testkit.transport;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.ServerSocket;
import java.net.SocketTimeoutException;
import java.security.DigestInputStream;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.bowline.api.identity.Endpoint;
import org.bowline.api.transport.Channel;
import org.bowline.api.transport.Transport;
import org.bowline.api.transport.WrongKeyException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The tests that every transport must pass. */
public abstract class TransportContract {
    private final TransportFactory factory;
    protected TransportHost left;
    protected TransportHost right;

    protected TransportContract(TransportFactory factory) {
        this.factory = factory;
    }

    /** Returns a fragment of the stack trace that a thread shows while this transport is blocked on the peer. */
    protected abstract String blockingStackFrame();

    /** Call this from the tests of transports that implement the optional {@link Channel#connectTime}. */
    protected final void assertReportsConnectTime() throws Exception {
        long began = System.nanoTime();
        try (Channel dialled = left.dial(right, "raft/1");
                Channel accepted = right.accepted()) {
            assertThat(dialled.connectTime()).isPositive().isLessThan(Duration.ofNanos(System.nanoTime() - began));
            assertThat(accepted.connectTime()).isZero();
        }
    }

    @BeforeEach
    protected void linkTwoHosts() throws Exception {
        left = new TransportHost(factory);
        right = new TransportHost(factory);
        TransportHost.link(left, right);
    }

    @AfterEach
    protected void stopBoth() throws Exception {
        left.close();
        right.close();
    }

    @Test
    protected void carriesBytesBothWays() throws Exception {
        try (Channel dialled = left.dial(right, "feed/1");
                Channel accepted = right.accepted()) {
            dialled.output().write("hello".getBytes(UTF_8));
            assertThat(accepted.input().readNBytes(5)).isEqualTo("hello".getBytes(UTF_8));
            accepted.output().write("ahoy".getBytes(UTF_8));
            assertThat(dialled.input().readNBytes(4)).isEqualTo("ahoy".getBytes(UTF_8));
        }
    }

    @Test
    protected void bothSidesKnowThePeerAndTheProtocol() throws Exception {
        try (Channel dialled = left.dial(right, "content/1");
                Channel accepted = right.accepted()) {
            assertThat(dialled.peer()).isEqualTo(right.id());
            assertThat(accepted.peer()).isEqualTo(left.id());
            assertThat(accepted.peerKey())
                    .isEqualTo(left.identity.certificate().getPublicKey().getEncoded());
            assertThat(List.of(dialled.protocol(), accepted.protocol())).containsOnly("content/1");
            assertThat(dialled.remote()).isEqualTo(right.endpoint());
            assertThat(accepted.remote().ip()).isEqualTo("127.0.0.1");
        }
    }

    @Test
    protected void transfersBulkDataUnchanged() throws Exception {
        long size = 24L << 20;
        MessageDigest sent = MessageDigest.getInstance("SHA-256");
        MessageDigest received = MessageDigest.getInstance("SHA-256");
        try (Channel dialled = left.dial(right, "content/1");
                Channel accepted = right.accepted()) {
            CompletableFuture<Void> writing = CompletableFuture.runAsync(() -> write(dialled, sent, size));
            InputStream in = new DigestInputStream(accepted.input(), received);
            byte[] block = new byte[1 << 20];
            long count = 0;
            for (int n = in.read(block); n >= 0; n = in.read(block)) {
                count += n;
            }

            writing.get(1, TimeUnit.MINUTES);
            assertThat(count).isEqualTo(size);
            assertThat(received.digest()).isEqualTo(sent.digest());
        }
    }

    private static void write(Channel channel, MessageDigest digest, long size) {
        byte[] block = new byte[1 << 20];
        new Random(7).nextBytes(block);
        try (DigestOutputStream out = new DigestOutputStream(channel.output(), digest)) {
            for (long done = 0; done < size; done += block.length) {
                block[(int) (done >> 20)]++;
                out.write(block);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Test
    protected void anUnexpectedKeyIsReported() throws Exception {
        assertThatThrownBy(() -> left.transport.open(right.endpoint(), left.id(), "feed/1", TransportHost.LIMIT))
                .isInstanceOf(WrongKeyException.class)
                .hasMessageContaining(left.id().value())
                .hasMessageContaining(right.id().value());
        assertThat(right.hasNoPendingChannels()).isTrue();
    }

    @Test
    protected void aNonMemberMayOnlyPair() throws Exception {
        try (TransportHost stranger = new TransportHost(factory)) {
            try (Channel dialled = stranger.dial(right, "pair/1");
                    Channel accepted = right.accepted()) {
                assertThat(accepted.peer()).isEqualTo(stranger.id());
                accepted.output().write(7);
                assertThat(dialled.input().read()).isEqualTo(7);
            }

            assertThatThrownBy(() -> stranger.dial(right, "feed/1").input().read())
                    .isInstanceOf(IOException.class)
                    .hasMessageContaining("does not allow this host to open feed/1");
            assertThat(right.hasNoPendingChannels()).isTrue();
        }
    }

    @Test
    protected void aRemovedMemberCannotReconnect() throws Exception {
        left.dial(right, "feed/1").close();
        right.accepted().close();

        right.trust.replace(List.of(right.identity.trusted()), 3);

        assertThatThrownBy(() -> left.dial(right, "feed/1").input().read())
                .isInstanceOf(IOException.class)
                .hasMessageContaining("does not allow this host to open feed/1");
        assertThat(right.hasNoPendingChannels()).isTrue();
    }

    @Test
    protected void closingEndsABlockedRead() throws Exception {
        Channel dialled = left.dial(right, "feed/1");
        CompletableFuture<Throwable> reading = failure(() -> dialled.input().read());
        awaitBlocked();

        dialled.close();

        assertThat(reading.get(1, TimeUnit.MINUTES)).isInstanceOf(IOException.class);
    }

    @Test
    protected void closingEndsABlockedWrite() throws Exception {
        Channel dialled = left.dial(right, "feed/1");
        Channel lazy = right.accepted();
        CompletableFuture<Throwable> writing = failure(() -> {
            while (true) {
                dialled.output().write(new byte[1 << 20]);
            }
        });
        awaitBlocked();

        dialled.close();

        assertThat(writing.get(1, TimeUnit.MINUTES)).isInstanceOf(IOException.class);
        lazy.close();
    }

    private static CompletableFuture<Throwable> failure(ThrowingCall call) {
        CompletableFuture<Throwable> ended = new CompletableFuture<>();
        Thread thread = new Thread(
                () -> {
                    try {
                        call.run();
                        ended.complete(new AssertionError("the call did not fail"));
                    } catch (Exception e) {
                        ended.complete(e);
                    }
                },
                "test-blocked");
        thread.setDaemon(true);
        thread.start();
        return ended;
    }

    private interface ThrowingCall {
        void run() throws Exception;
    }

    /** Waits until the thread started by {@link #failure} is blocked on the peer. */
    private void awaitBlocked() {
        List<StackTraceElement> last = new ArrayList<>();
        await().pollInterval(Duration.ofMillis(200)).until(() -> {
            List<StackTraceElement> now = stackOf("test-blocked");
            boolean same = !now.isEmpty() && now.equals(last);
            last.clear();
            last.addAll(now);
            return same && now.toString().contains(blockingStackFrame());
        });
    }

    private static List<StackTraceElement> stackOf(String name) {
        return Thread.getAllStackTraces().entrySet().stream()
                .filter(entry -> entry.getKey().getName().equals(name))
                .map(entry -> List.of(entry.getValue()))
                .findFirst()
                .orElse(List.of());
    }

    @Test
    protected void aReadTimesOutAndCanBeRetried() throws Exception {
        try (Channel dialled = left.dial(right, "feed/1");
                Channel accepted = right.accepted()) {
            dialled.readTimeout(Duration.ofMillis(50));
            assertThatThrownBy(() -> dialled.input().read()).isInstanceOf(SocketTimeoutException.class);

            dialled.readTimeout(Duration.ZERO);
            accepted.output().write(9);
            assertThat(dialled.input().read()).isEqualTo(9);
        }
    }

    @Test
    protected void inputEndsWhenThePeerCloses() throws Exception {
        try (Channel dialled = left.dial(right, "feed/1")) {
            Channel accepted = right.accepted();
            accepted.output().write(1);
            accepted.close();

            assertThat(dialled.input().readAllBytes()).containsExactly(1);
        }
    }

    @Test
    protected void aClosedChannelFailsAtOnce() throws Exception {
        Channel dialled = left.dial(right, "feed/1");
        dialled.close();
        dialled.close();

        assertThatThrownBy(() -> dialled.input().read()).isInstanceOf(IOException.class);
        assertThatThrownBy(() -> dialled.output().write(1)).isInstanceOf(IOException.class);
    }

    @Test
    protected void closingTheListenerClosesAcceptedChannels() throws Exception {
        try (Channel dialled = left.dial(right, "feed/1")) {
            Channel accepted = right.accepted();

            right.listener.close();

            assertThatThrownBy(() -> accepted.output().write(1)).isInstanceOf(IOException.class);
            assertThat(dialled.input().read()).isEqualTo(-1);
            await().untilAsserted( // the kernel holds the port until the accepting thread exits
                            () -> assertThatThrownBy(() -> left.dial(right, "feed/1"))
                                    .hasMessageContaining("refused"));
        }
    }

    @Test
    protected void listensAgainOnTheSamePort() {
        await().ignoreExceptions() // another process may have bound the port in the meantime
                .untilAsserted(this::listenAgain);
    }

    private void listenAgain() throws Exception {
        try (TransportHost host = new TransportHost(factory)) {
            int port = host.transport.port();
            left.dial(host, "pair/1").close();
            host.listener.close();

            Transport again = factory.create(host.identity, host.trust, TransportHost.with(Map.of("port", port)));
            try (Closeable listener = again.listen(Channel::close)) {
                assertThat(again.port()).isEqualTo(port);
            } finally {
                factory.stop(again);
            }
        }
    }

    @Test
    protected void oneAcceptorAtATime() {
        assertThatThrownBy(() -> right.transport.listen(Channel::close)).isInstanceOf(IllegalStateException.class);
    }

    @Test
    protected void aPortInUseIsReported() throws Exception {
        try (ServerSocket taken = new ServerSocket(0)) {
            Map<String, Object> settings = Map.of("port", taken.getLocalPort());

            assertThatThrownBy(() -> new TransportHost(factory, settings))
                    .isInstanceOf(IOException.class)
                    .hasMessageContaining("port " + taken.getLocalPort())
                    .hasMessageContaining("in use");
        }
    }

    @Test
    protected void stoppingClosesOutgoingChannels() throws Exception {
        Channel dialled = left.dial(right, "feed/1");

        left.stop();

        assertThatThrownBy(() -> dialled.output().write(1)).isInstanceOf(IOException.class);
    }

    @Test
    protected void connectingToAnUnresponsiveServerTimesOut() throws Exception {
        try (ServerSocket silent = new ServerSocket(0)) {
            Endpoint endpoint = new Endpoint(left.transport.name(), "127.0.0.1", silent.getLocalPort());

            assertThatThrownBy(() -> left.transport.open(endpoint, right.id(), "feed/1", Duration.ofMillis(300)))
                    .isInstanceOf(SocketTimeoutException.class)
                    .hasMessageContaining("300 ms");
        }
    }

    @Test
    protected void membersTalkOverIpv6() throws Exception {
        assumeIpv6();
        try (TransportHost one = new TransportHost(factory, Map.of("bind", "::1"));
                TransportHost other = new TransportHost(factory, Map.of("bind", "0:0:0:0:0:0:0:1"))) {
            TransportHost.link(one, other);
            try (Channel dialled = one.dial(other, "feed/1");
                    Channel accepted = other.accepted()) {
                accepted.output().write(7);
                assertThat(dialled.input().read()).isEqualTo(7);
                dialled.output().write(8);
                assertThat(accepted.input().read()).isEqualTo(8);
                assertThat(accepted.peer()).isEqualTo(one.id());
                assertThat(InetAddress.getByName(accepted.remote().ip())).isEqualTo(InetAddress.getAllByName("::1")[0]);
            }
        }
    }

    @Test
    protected void aWildcardListenerIsReachableOverIpv4AndIpv6() throws Exception {
        assumeIpv6();
        try (TransportHost four = new TransportHost(factory);
                TransportHost both = new TransportHost(factory, Map.of("bind", "::"))) {
            TransportHost.link(four, both);
            for (String ip : new String[] {"127.0.0.1", "::1"}) {
                try (Channel dialled = four.dial(both.at(ip), both.id(), "feed/1");
                        Channel accepted = both.accepted()) {
                    accepted.output().write(7);
                    assertThat(dialled.input().read()).isEqualTo(7);
                    assertThat(InetAddress.getByName(accepted.remote().ip())).isEqualTo(InetAddress.getByName(ip));
                }
            }
        }
    }

    @Test
    protected void anUnexpectedKeyAtAnIpv6AddressIsReported() throws Exception {
        assumeIpv6();
        try (TransportHost one = new TransportHost(factory, Map.of("bind", "::1"));
                TransportHost other = new TransportHost(factory, Map.of("bind", "::1"))) {
            TransportHost.link(one, other);

            assertThatThrownBy(() -> one.dial(other.endpoint(), one.id(), "feed/1"))
                    .isInstanceOf(WrongKeyException.class);
        }
    }

    private static void assumeIpv6() throws IOException {
        assumeTrue(
                NetworkInterface.getByInetAddress(InetAddress.getAllByName("::1")[0]) != null,
                "skipping the IPv6 test because this machine does not have the address ::1");
    }
}
