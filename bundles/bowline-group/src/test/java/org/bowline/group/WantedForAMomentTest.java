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

class WantedForAMomentTest {
    private static final int ROUNDS = 8;

    @TempDir
    Path data;

    private final CompletableFuture<Void> asked = new CompletableFuture<>();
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

    /** The leader may be taking it in at that very moment, and would wait for it from then on. */
    @Test
    void whoIsWantedNoMoreWhileItComesInLeavesTheLeaderAbleToDecide() throws Exception {
        for (int round = 0; round < ROUNDS; round++) {
            a.want(a, b);
            TimeUnit.MILLISECONDS.sleep(40L * round); // another moment each time
            a.want(a);

            await().until(() -> a.view().voters().equals(Set.of(a.id())));
            a.writeAtLast("after round " + round);
        }
    }

    @Test
    void soDoesOneThatLearnsLateThatItIsIn() {
        ProtocolHandler raft = b.group().handlers().get(0);
        b.serve(new ServedProtocol(raft.protocol(), channel -> raft.handle(stalling(channel))));

        a.want(a, b);
        await().until(() -> asked.isDone() && b.group().current().voter() != null);
        a.want(a);
        unwanted.complete(null);
        CompletableFuture<Void> orders = CompletableFuture.runAsync(this::wantItUntilItIsIn);
        await().until(() -> a.view().voters().contains(b.id()));
        await().during(Duration.ofSeconds(4)).until(() -> b.group().current().voter() != null);
        healed.complete(null);
        orders.join();

        await().until(() -> a.view().voters().equals(Set.of(a.id())));
        a.writeAtLast("goes on");
    }

    /** It may have been given up for its silence. Once it is in, nothing is decided without it. */
    private void wantItUntilItIsIn() {
        while (!a.view().voters().contains(b.id())) {
            a.want(a, b);
            a.want(a);
        }
    }

    /** That channel, but what the leader says is read when the test wants it. */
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
        asked.complete(null);
        unwanted.join();
        if (a.view().voters().contains(b.id())) { // as the leader has logged it
            healed.join();
        }
    }
}
