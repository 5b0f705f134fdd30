package org.bowline.peers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.Closeable;
import java.io.IOException;
import java.net.SocketTimeoutException;
import org.bowline.api.transport.Channel;
import org.bowline.testkit.AwaitDefaults;
import org.bowline.testkit.LoopbackNetwork;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class ChannelAcceptorTest {

    private final LoopbackNetwork network = new LoopbackNetwork();
    private final TestLimits limits = new TestLimits();
    private final Node here = new Node(network);

    @AfterEach
    void end() {
        here.close();
    }

    @Test
    void listensOnATransportWhileItIsRegistered() throws IOException {
        try (Node there = member()) {
            there.acceptor.removeTransport(there.transport);
            assertThatThrownBy(() -> feed(there)).hasMessageContaining(there.endpoint.toString());

            there.acceptor.addTransport(there.transport);
            Channel channel = feed(there);
            assertThat(Echo.answers(channel)).isTrue();

            there.acceptor.removeTransport(there.transport);
            channel.readTimeout(AwaitDefaults.LIMIT);
            assertThat(channel.input().read()).isEqualTo(-1);

            there.acceptor.addTransport(there.transport);
            assertThat(Echo.answers(feed(there))).isTrue();
        }
    }

    @Test
    void retriesAPortThatIsInUse() throws IOException {
        try (Node there = member()) {
            there.acceptor.removeTransport(there.transport);
            Closeable other = there.transport.listen(Channel::close);
            there.acceptor.addTransport(there.transport);
            assertThatThrownBy(() -> feed(there)).isInstanceOf(IOException.class);

            other.close();

            await().ignoreExceptions().until(() -> Echo.answers(feed(there)));
        }
    }

    @Test
    void limitsTheChannelsPerHost() throws IOException {
        limits.channelsPerHost = 2;
        try (Node there = member()) {
            Channel first = feed(there);
            Channel second = feed(there);
            assertThatThrownBy(() -> feed(there)).isInstanceOf(IOException.class);

            first.close();

            await().ignoreExceptions().until(() -> Echo.answers(feed(there)));
            assertThat(Echo.answers(second)).isTrue();
        }
    }

    @Test
    void rejectsChannelsOverTheLimitUntilOneCloses() throws IOException {
        limits.channels = 2;
        limits.channelsPerHost = 100;
        try (Node there = member()) {
            Channel first = feed(there);
            feed(there);
            assertThatThrownBy(() -> feed(there)).isInstanceOf(IOException.class);

            first.close();

            await().ignoreExceptions().until(() -> Echo.answers(feed(there)));
        }
    }

    @Test
    void aChannelThatGetsNoThreadReleasesItsSlot() throws IOException {
        limits.channelsPerHost = 1;
        try (Node there = member()) {
            there.acceptor.threads.setThreadFactory(new FailingThreadFactory(1));
            there.registry.closers.setThreadFactory(new FailingThreadFactory(1));
            assertThatThrownBy(() -> feed(there)).isInstanceOf(IOException.class);

            assertThat(Echo.answers(feed(there))).isTrue();
        }
    }

    @Test
    void limitsStrangersWithoutAffectingMembers() throws IOException {
        try (Node there = member();
                Node one = new Node(network);
                Node other = new Node(network);
                Node third = new Node(network)) {
            there.serve(new Echo("pair/1"));
            pair(one, there);
            Channel leaving = pair(other, there);
            assertThatThrownBy(() -> pair(third, there)).isInstanceOf(IOException.class);
            assertThat(Echo.answers(feed(there))).isTrue();

            leaving.close();

            await().ignoreExceptions().until(() -> Echo.answers(pair(third, there)));
        }
    }

    @Test
    void limitsStrangersPerAddress() throws IOException {
        limits.strangerChannels = 4;
        limits.strangerChannelsPerAddress = 1;
        try (Node there = member();
                Node one = new Node(network);
                Node sameAddress = new Node(network)) {
            there.serve(new Echo("pair/1"));
            Channel first = pair(one, there);
            assertThatThrownBy(() -> pair(sameAddress, there)).isInstanceOf(IOException.class);

            first.close();

            await().ignoreExceptions().until(() -> Echo.answers(pair(sameAddress, there)));
        }
    }

    @Test
    void disconnectsAnIdleStranger() throws IOException {
        limits.strangerIdle = 50;
        try (Node there = member();
                Node stranger = new Node(network)) {
            there.serve(new Echo("pair/1"));
            Channel silent = pairWithRetry(stranger, there);
            Channel member = feed(there);

            silent.readTimeout(AwaitDefaults.LIMIT);
            assertThat(silent.input().read()).isEqualTo(-1);
            assertThat(Echo.answers(member)).isTrue();
        }
    }

    @Test
    void disconnectsAnActiveStrangerAfterItsMaximumLifetime() throws IOException {
        limits.strangerLife = 300;
        limits.writeDeadline = 400;
        try (Node there = member();
                Node stranger = new Node(network)) {
            there.serve(new Echo("pair/1"));
            Channel dribbling = pairWithRetry(stranger, there);

            await().until(() -> !stillAnswers(dribbling));
        }
    }

    private static boolean stillAnswers(Channel channel) {
        try {
            return Echo.answers(channel);
        } catch (SocketTimeoutException e) {
            throw new AssertionError("the channel neither responded nor closed", e);
        } catch (IOException e) {
            return false;
        }
    }

    /** Creates a host in the same group that serves the feed protocol. */
    private Node member() {
        Node there = new Node(network, limits);
        Node.link(here, there);
        there.serve(new Echo("feed/1"));
        return there;
    }

    private Channel feed(Node there) throws IOException {
        Channel channel = here.peers().open(there.id(), "feed/1");
        return channel;
    }

    /** Opens a pairing channel with retries, because a busy machine may close it before it is acknowledged. */
    private static Channel pairWithRetry(Node from, Node to) {
        return await().ignoreExceptions().until(() -> pair(from, to), channel -> true);
    }

    private static Channel pair(Node from, Node to) throws IOException {
        return from.peers().open(to.endpoint, to.id(), "pair/1", AwaitDefaults.LIMIT);
    }
}
