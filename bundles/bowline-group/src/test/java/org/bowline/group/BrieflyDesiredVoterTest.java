package org.bowline.group;

import static org.awaitility.Awaitility.await;

import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.bowline.api.peers.ProtocolHandler;
import org.bowline.api.transport.Channel;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BrieflyDesiredVoterTest {
    private static final int ROUNDS = 8;

    @TempDir
    Path data;

    private final CompletableFuture<Void> contacted = new CompletableFuture<>();
    private final CompletableFuture<Void> unwanted = new CompletableFuture<>();
    private final CompletableFuture<Void> healed = new CompletableFuture<>();
    private TestGroup hosts;
    private GroupHost a;
    private GroupHost b;

    @BeforeEach
    void start() throws IOException {
        hosts = new TestGroup(data, "b");
        a = hosts.get("a");
        b = hosts.get("b");
    }

    @AfterEach
    void stop() throws IOException {
        hosts.close();
    }

    /** The leader may be adding the voter just as the join is cancelled, and would then wait for it indefinitely. */
    @Test
    void cancellingAJoinDoesNotCostTheLeaderItsQuorum() throws Exception {
        for (int round = 0; round < ROUNDS; round++) {
            a.requestVoters(a, b);
            TimeUnit.MILLISECONDS.sleep(40L * round); // vary the timing in each round
            a.requestVoters(a);

            await().until(() -> a.view().voters().equals(Set.of(a.id())));
            a.writeWithRetry("after round " + round);
        }
    }

    @Test
    void aVoterThatLearnsLateOfItsAdditionDoesNotCostTheLeaderItsQuorum() {
        ProtocolHandler raft = b.group().handlers().get(0);
        b.serve(new ServedProtocol(raft.protocol(), channel -> raft.handle(stalling(channel))));

        a.requestVoters(a, b);
        await().until(() -> contacted.isDone() && b.group().current().voter() != null);
        a.requestVoters(a);
        unwanted.complete(null);
        CompletableFuture<Void> requests = CompletableFuture.runAsync(this::requestUntilAdded);
        await().until(() -> a.view().voters().contains(b.id()));
        await().during(Duration.ofSeconds(4)).until(() -> b.group().current().voter() != null);
        healed.complete(null);
        requests.join();

        await().until(() -> a.view().voters().equals(Set.of(a.id())));
        a.writeWithRetry("still writable");
    }

    /**
     * Retries until the voter is added, because the leader may time out while the voter is stalled. Once added, the
     * voter is needed for a quorum.
     */
    private void requestUntilAdded() {
        while (!a.view().voters().contains(b.id())) {
            a.requestVoters(a, b);
            a.requestVoters(a);
        }
    }

    /** Wraps the channel so that the test controls when the leader's messages are read. */
    private Channel stalling(Channel channel) {
        InputStream input = new FilterInputStream(channel.input()) {
            @Override
            public int read() throws IOException {
                int read = super.read();
                stall();
                return read;
            }

            @Override
            public int read(byte[] into, int off, int len) throws IOException {
                int read = super.read(into, off, len);
                stall();
                return read;
            }
        };
        return (Channel) Proxy.newProxyInstance(
                Channel.class.getClassLoader(),
                new Class<?>[] {Channel.class},
                (self, method, arguments) ->
                        method.getName().equals("input") ? input : method.invoke(channel, arguments));
    }

    private void stall() {
        contacted.complete(null);
        unwanted.join();
        if (a.view().voters().contains(b.id())) { // the leader has logged the change
            healed.join();
        }
    }
}
