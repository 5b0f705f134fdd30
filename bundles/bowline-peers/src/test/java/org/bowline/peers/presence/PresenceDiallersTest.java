package org.bowline.peers.presence;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import org.bowline.api.identity.Endpoint;
import org.bowline.api.identity.HostId;
import org.bowline.api.peers.Peers;
import org.bowline.api.transport.Channel;
import org.bowline.peers.FailingThreadFactory;
import org.bowline.testkit.TestIdentity;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class PresenceDiallersTest {
    private static final int HOST_COUNT = 300;
    private static final HostId HOST = new TestIdentity().id();

    /** A network on which connection attempts block until the test releases them. */
    private final class SlowPeers implements Peers {
        final List<HostId> dialled = new CopyOnWriteArrayList<>();
        final AtomicInteger trying = new AtomicInteger();
        final AtomicInteger maxConcurrent = new AtomicInteger();
        final Semaphore answers = new Semaphore(0);
        final Semaphore failures = new Semaphore(0);

        @Override
        public Channel open(HostId member, String protocol) throws IOException {
            dialled.add(member);
            maxConcurrent.accumulateAndGet(trying.incrementAndGet(), Math::max);
            try {
                answers.acquire();
            } catch (InterruptedException e) {
                throw new IOException(e);
            } finally {
                trying.decrementAndGet();
            }
            if (failures.tryAcquire()) {
                throw new IOException(member + " is unreachable");
            }
            return new OpenChannel(member);
        }

        @Override
        public Channel open(Endpoint at, HostId expected, String protocol, Duration timeout) throws IOException {
            throw new IOException("not used in this test");
        }
    }

    private final SlowPeers peers = new SlowPeers();
    private final Set<HostId> connected = ConcurrentHashMap.newKeySet();
    private final ScheduledThreadPoolExecutor timer = new ScheduledThreadPoolExecutor(1);
    private final PresenceDiallers diallers = new PresenceDiallers(peers, this::read, timer, Channel::close, 10);

    @AfterEach
    void end() {
        diallers.stop();
        peers.answers.release(1000);
        timer.shutdownNow();
    }

    @Test
    void limitsConcurrentAttemptsAndUsesNoThreadsForWaitingHosts() {
        diallers.setDesired(hosts(HOST_COUNT), Set.of());

        await().until(() -> peers.trying.get() == PresenceDiallers.MAX_CONCURRENT_DIALS);
        peers.failures.release(50);
        peers.answers.release(50);
        await().until(() -> peers.dialled.size() >= 50 + PresenceDiallers.MAX_CONCURRENT_DIALS);

        assertThat(peers.maxConcurrent).hasValue(PresenceDiallers.MAX_CONCURRENT_DIALS);
        assertThat(threads()).isLessThan(HOST_COUNT / 2);
    }

    @Test
    void aSuccessfulAttemptFreesItsSlot() {
        diallers.setDesired(hosts(40), Set.of());

        peers.answers.release(40);

        await().until(() -> connected.size() == 40);
        assertThat(peers.maxConcurrent.get()).isLessThanOrEqualTo(PresenceDiallers.MAX_CONCURRENT_DIALS);
    }

    @Test
    void anUrgentHostBypassesTheLimit() {
        Set<HostId> hosts = hosts(40);
        diallers.setDesired(hosts, Set.of());
        await().until(() -> peers.trying.get() == PresenceDiallers.MAX_CONCURRENT_DIALS);

        hosts.add(HOST);
        diallers.setDesired(hosts, Set.of(HOST));

        await().until(() -> peers.dialled.contains(HOST));
    }

    @Test
    void aHostThatBecomesUrgentBypassesTheLimit() {
        Set<HostId> hosts = hosts(40);
        diallers.setDesired(hosts, Set.of());
        await().until(() -> peers.trying.get() == PresenceDiallers.MAX_CONCURRENT_DIALS);
        HostId waiting = hosts.stream()
                .filter(host -> !peers.dialled.contains(host))
                .findAny()
                .orElseThrow();

        diallers.setDesired(hosts, Set.of(waiting));

        await().until(() -> peers.dialled.contains(waiting));
        await().until(() -> peers.trying.get() == PresenceDiallers.MAX_CONCURRENT_DIALS + 1);
    }

    @Test
    void aHostThatBecomesUrgentAsItsPauseEndsIsDialledOnce() throws Exception {
        Thread ticking = timer.submit(Thread::currentThread).get();
        synchronized (diallers) {
            diallers.setDesired(Set.of(HOST), Set.of());
            await().until(() -> ticking.getState() == Thread.State.BLOCKED);

            diallers.setDesired(Set.of(HOST), Set.of(HOST));
        }
        timer.submit(() -> {}).get(); // wait for the blocked task to finish

        assertThat(diallers.threads.getPoolSize()).isEqualTo(1);
    }

    @Test
    void aHostThatIsNoLongerNeededIsNotDialled() {
        Set<HostId> hosts = hosts(40);
        diallers.setDesired(hosts, Set.of());
        await().until(() -> peers.trying.get() == PresenceDiallers.MAX_CONCURRENT_DIALS);

        diallers.setDesired(Set.of(HOST), Set.of());
        peers.answers.release(PresenceDiallers.MAX_CONCURRENT_DIALS);

        await().until(() -> peers.dialled.contains(HOST));
        assertThat(peers.dialled).hasSize(PresenceDiallers.MAX_CONCURRENT_DIALS + 1);
        assertThat(connected).doesNotContainAnyElementsOf(hosts);
    }

    @Test
    void aChannelThatIsNoLongerNeededIsClosed() {
        peers.answers.release();
        diallers.setDesired(Set.of(HOST), Set.of(HOST));
        await().until(() -> connected.contains(HOST));

        diallers.setDesired(Set.of(), Set.of());

        await().until(connected::isEmpty);
    }

    @Test
    void retriesAfterAThreadShortage() {
        diallers.threads.setThreadFactory(new FailingThreadFactory(1));

        diallers.setDesired(Set.of(HOST), Set.of(HOST));

        await().until(() -> peers.dialled.contains(HOST));
    }

    @Test
    void retriesAnUnreachableHost() {
        peers.failures.release(2);
        peers.answers.release(3);

        diallers.setDesired(Set.of(HOST), Set.of());

        await().until(() -> connected.contains(HOST));
        assertThat(peers.dialled).hasSize(3);
    }

    private void read(Channel channel, boolean accepted) throws IOException {
        connected.add(channel.peer());
        channel.input().read();
        connected.remove(channel.peer());
    }

    private static long threads() {
        return Thread.getAllStackTraces().keySet().stream()
                .filter(thread -> thread.getName().equals("bowline-presence-dial"))
                .count();
    }

    private static Set<HostId> hosts(int size) {
        Set<HostId> hosts = new HashSet<>();
        while (hosts.size() < size) {
            hosts.add(HostId.of(new byte[] {(byte) hosts.size(), (byte) (hosts.size() >> 8)}));
        }
        return hosts;
    }
}
