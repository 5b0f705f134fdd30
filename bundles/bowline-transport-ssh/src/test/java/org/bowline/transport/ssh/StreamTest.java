package org.bowline.transport.ssh;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.sshd.client.SshClient;
import org.bowline.api.transport.Channel;
import org.bowline.testkit.AwaitDefaults;
import org.bowline.testkit.TestConfig;
import org.bowline.testkit.transport.TransportFactory;
import org.bowline.testkit.transport.TransportHost;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests bulk transfer in both directions, across rekeying, and alongside stalled streams. */
class StreamTest {
    private static final TransportFactory FACTORY = new SshFactory();
    private static final int BLOCK = 100_003; // not aligned with any packet or window size

    private TransportHost left;
    private TransportHost right;

    @BeforeEach
    void twoMembers() throws Exception {
        left = new TransportHost(FACTORY);
        right = new TransportHost(FACTORY);
        TransportHost.link(left, right);
    }

    @AfterEach
    void end() throws Exception {
        left.close();
        right.close();
    }

    @Test
    void transfersBulkDataInBothDirectionsAtOnce() throws Exception {
        try (Channel dialled = left.dial(right, "content/1");
                Channel accepted = right.accepted()) {
            assertThat(carried(dialled, accepted, 16 << 20)).isTrue();
        }
    }

    @Test
    void transfersManySmallMessages() throws Exception {
        try (Channel dialled = left.dial(right, "presence/1");
                Channel accepted = right.accepted()) {
            for (int i = 0; i < 20_000; i++) { // one packet per message
                dialled.output().write(i);
                assertThat(accepted.input().read()).isEqualTo(i & 0xff);
            }
        }
    }

    @Test
    void rekeyingLosesNoData() throws Exception {
        SshTransport fussy = new SshTransport(
                left.identity, left.trust, TestConfig.of(SshTransport.Config.class, TransportHost.CONFIG), 1 << 20);
        try (Channel dialled = fussy.open(right.endpoint(), right.id(), "content/1", TransportHost.LIMIT);
                Channel accepted = right.accepted()) {
            assertThat(carried(dialled, accepted, 12 << 20)).isTrue();
        } finally {
            fussy.stop();
        }
    }

    @Test
    void stalledStreamsDoNotBlockOthers() throws Exception {
        List<CompletableFuture<?>> stuck = new ArrayList<>();
        List<Channel> open = new ArrayList<>();
        for (int i = 0; i < 8; i++) {
            Channel lazy = left.dial(right, "content/1");
            open.add(lazy);
            open.add(right.accepted());
            stuck.add(onAThread(() -> floods(lazy)));
        }
        await().pollInterval(Duration.ofMillis(200)).until(this::standStill);

        try (Channel dialled = left.dial(right, "feed/1");
                Channel accepted = right.accepted()) {
            assertThat(carried(dialled, accepted, 4 << 20)).isTrue();
        }
        open.forEach(Channel::close);
        await().until(() -> stuck.stream().allMatch(CompletableFuture::isDone));
    }

    @Test
    void dataWrittenBeforeACloseIsDelivered() throws Exception {
        byte[] words = new byte[200_000];
        new Random(5).nextBytes(words);
        for (int i = 0; i < 20; i++) {
            Channel dialled = left.dial(right, "feed/1");
            try (Channel accepted = right.accepted()) {
                dialled.output().write(words);
                dialled.close();

                assertThat(Arrays.equals(accepted.input().readAllBytes(), words))
                        .isTrue();
            }
        }
    }

    @Test
    void aMemberMayReadTheRestSlowly() throws Exception {
        byte[] words = new byte[200_000];
        new Random(5).nextBytes(words);
        SshChannel dialled = (SshChannel) left.dial(right, "feed/1");
        SshChannel slow = (SshChannel) right.accepted();
        slow.session.getIoSession().suspendRead();

        dialled.output().write(words);
        dialled.close();

        await().during(SshThreads.FLUSH_TIMEOUT.multipliedBy(2)).until(dialled.session::isOpen);
        slow.session.getIoSession().resumeRead();
        assertThat(Arrays.equals(slow.input().readAllBytes(), words)).isTrue();
        await().until(dialled.session::isClosed);
    }

    @Test
    void aRemovedMemberMayNotReadTheRestSlowly() throws Exception {
        SshChannel dialled = (SshChannel) left.dial(right, "feed/1");
        SshChannel slow = (SshChannel) right.accepted();
        slow.session.getIoSession().suspendRead();
        dialled.output().write(new byte[200_000]);
        dialled.close();

        left.trust.replace(List.of(left.identity.trusted()), 3);

        await().atMost(SshThreads.MEMBER_FLUSH_TIMEOUT).until(dialled.session::isClosed);
    }

    @Test
    void incomingDataNeedsNoNewThread() {
        SshThreads threads = new SshThreads(left.trust);
        threads.serve(new SshClient());

        assertThat(threads.readers.getPoolSize()).isEqualTo(threads.readers.getCorePoolSize());
        assertThat(threads.readers.allowsCoreThreadTimeOut()).isFalse();
        threads.stop();
    }

    @Test
    void aCloseDoesNotWaitForAPeerThatReadsNothing() throws Exception {
        Channel dialled = left.dial(right, "content/1");
        Channel lazy = right.accepted();
        CompletableFuture<Void> writing = onAThread(() -> floods(dialled));
        await().pollInterval(Duration.ofMillis(200)).until(this::standStill);

        dialled.close();

        await().until(writing::isDone);
        CompletableFuture<Void> reading = onAThread(() -> readsToTheEnd(lazy));
        await().until(reading::isDone);
    }

    @Test
    void closedConnectionsDoNotCount() throws Exception {
        try (TransportHost strict = new TransportHost(FACTORY, Map.of("connections_per_source", 1))) {
            TransportHost.link(left, strict);
            for (int i = 0; i < 20; i++) {
                Channel dialled = await().ignoreExceptions().until(() -> left.dial(strict, "feed/1"), channel -> true);
                Channel accepted = strict.accepted();
                (i % 2 == 0 ? dialled : accepted).close();
            }
        } finally {
            TransportHost.link(left, right);
        }
    }

    @Test
    void aMalformedTargetIsNotAProtocol() {
        assertThat(SshProfile.protocol("feed.bowline", 1)).contains("feed/1");
        assertThat(SshProfile.protocol("feed.bowline", 10_000)).isEmpty();
        assertThat(SshProfile.protocol("feed.bowline", 0)).isEmpty();
        assertThat(SshProfile.protocol("feed.bowline.", 1)).isEmpty();
        assertThat(SshProfile.protocol("localhost", 1)).isEmpty();
        assertThat(SshProfile.protocol(".bowline", 1)).isEmpty();
        assertThat(SshProfile.protocol("a/b.bowline", 1)).isEmpty();
    }

    @Test
    void aMalformedProtocolNameIsRejected() {
        assertThatThrownBy(() -> left.dial(right, "feed")).isInstanceOf(IllegalArgumentException.class);
    }

    private final AtomicLong flooded = new AtomicLong(); // bytes
    private long seen; // the value when the test last checked

    private boolean standStill() {
        long now = flooded.get();
        boolean same = now > 0 && now == seen;
        seen = now;
        return same;
    }

    private void floods(Channel channel) {
        byte[] block = new byte[BLOCK];
        try {
            while (true) {
                channel.output().write(block);
                flooded.addAndGet(block.length);
            }
        } catch (IOException e) {
            assertThat(e).hasMessageContaining("closed");
        }
    }

    private static void readsToTheEnd(Channel channel) {
        try {
            channel.input().transferTo(java.io.OutputStream.nullOutputStream());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static CompletableFuture<Void> onAThread(Runnable task) {
        return CompletableFuture.runAsync(task, run -> {
            Thread thread = new Thread(run, "test-stream");
            thread.setDaemon(true);
            thread.start();
        });
    }

    private static <T> CompletableFuture<T> fromAThread(Supplier<T> task) {
        CompletableFuture<T> result = new CompletableFuture<>();
        onAThread(() -> result.complete(task.get())).exceptionally(failed(result));
        return result;
    }

    private static Function<Throwable, Void> failed(CompletableFuture<?> result) {
        return failure -> {
            result.completeExceptionally(failure);
            return null;
        };
    }

    private static boolean carried(Channel one, Channel other, long size) throws Exception {
        List<CompletableFuture<byte[]>> ends = List.of(
                fromAThread(() -> sent(one, size, 1)),
                fromAThread(() -> received(other, size)),
                fromAThread(() -> sent(other, size, 2)),
                fromAThread(() -> received(one, size)));
        List<byte[]> digests = new ArrayList<>();
        for (CompletableFuture<byte[]> end : ends) {
            digests.add(end.get(AwaitDefaults.LIMIT.toSeconds(), TimeUnit.SECONDS));
        }
        return MessageDigest.isEqual(digests.get(0), digests.get(1))
                && MessageDigest.isEqual(digests.get(2), digests.get(3));
    }

    private static byte[] sent(Channel channel, long size, int seed) {
        try {
            MessageDigest digest = MessageDigest.getInstance("SHA-256");
            byte[] block = new byte[BLOCK];
            new Random(seed).nextBytes(block);
            for (long done = 0; done < size; done += block.length) {
                block[(int) (done % BLOCK)]++;
                int length = (int) Math.min(block.length, size - done);
                digest.update(block, 0, length);
                channel.output().write(block, 0, length);
            }
            return digest.digest();
        } catch (Exception e) {
            throw new IllegalStateException(e);
        }
    }

    private static byte[] received(Channel channel, long size) {
        try {
            MessageDigest digest = MessageDigest.getInstance("SHA-256");
            byte[] block = new byte[BLOCK];
            for (long left = size; left > 0; ) {
                int count = channel.input().read(block, 0, (int) Math.min(left, BLOCK));
                if (count < 0) {
                    throw new IOException(left + " bytes are missing");
                }
                digest.update(block, 0, count);
                left -= count;
            }
            return digest.digest();
        } catch (Exception e) {
            throw new IllegalStateException(e);
        }
    }
}
