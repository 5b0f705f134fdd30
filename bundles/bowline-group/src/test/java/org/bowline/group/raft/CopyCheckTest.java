package org.bowline.group.raft;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.bowline.api.identity.HostId;
import org.bowline.api.peers.PresenceReport;
import org.bowline.api.peers.ProtocolHandler;
import org.bowline.api.transport.Channel;
import org.bowline.group.raft.RaftChannelHandler.VoterView;
import org.bowline.testkit.LoopbackNetwork;
import org.bowline.testkit.LoopbackPeers;
import org.bowline.testkit.MemoryPresence;
import org.bowline.testkit.MemoryTrust;
import org.bowline.testkit.TestIdentity;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests starting a voter when its peers can see, or have recently seen, another instance of it. */
class CopyCheckTest {
    private static final String GROUP = "aaaaaaaaaaaaaaaa";

    private final LoopbackNetwork network = new LoopbackNetwork();
    private final TestIdentity voter = new TestIdentity();
    private final TestIdentity first = new TestIdentity();
    private final TestIdentity second = new TestIdentity();
    private LoopbackPeers from;
    private LoopbackPeers to;
    private LoopbackPeers toSecond;

    @BeforeEach
    void start() throws IOException {
        var here = network.reserve();
        var there = network.reserve();
        var further = network.reserve();
        MemoryTrust trust = new MemoryTrust(voter.trusted(here), first.trusted(there), second.trusted(further));
        from = new LoopbackPeers(network.join(here, voter, trust), trust);
        to = new LoopbackPeers(network.join(there, first, trust), trust);
        toSecond = new LoopbackPeers(network.join(further, second, trust), trust);
    }

    @AfterEach
    void stop() throws IOException {
        from.close();
        to.close();
        toSecond.close();
    }

    @Test
    void continuingHeartbeatsFromAnotherInstanceRevealACopy() throws IOException {
        reportInstance(to, "other", () -> Duration.ofMillis(200));
        reportInstance(toSecond, "other", () -> Duration.ofMillis(200));

        assertThat(runsElsewhere()).isTrue();
    }

    @Test
    void aBrokenChannelDoesNotEndTheWaitForAWitness() throws IOException {
        reportInstance(to, "other", () -> Duration.ofMillis(200));
        AtomicInteger lookups = new AtomicInteger();
        reportInstance(toSecond, "other", () -> {
            if (lookups.incrementAndGet() == 12) { // the sixth request, which is too early to be conclusive
                network.cut(voter.id(), second.id());
                network.heal();
            }
            return Duration.ofMillis(1500);
        });

        assertThat(runsElsewhere()).isTrue();
    }

    @Test
    void aSingleWitnessIsNotEnough() throws IOException {
        reportInstance(to, "other", () -> Duration.ofMillis(200));

        assertThat(runsElsewhere()).isFalse();
    }

    @Test
    void anInstanceThatJustStoppedIsNotACopy() throws IOException {
        long last = System.nanoTime();
        reportInstance(to, "other", () -> Duration.ofNanos(System.nanoTime() - last));
        reportInstance(toSecond, "other", () -> Duration.ofNanos(System.nanoTime() - last));

        assertThat(runsElsewhere()).isFalse();
    }

    @Test
    void aReplacedModuleIsNotACopy() throws IOException {
        reportInstance(to, "mine.17", () -> Duration.ofMillis(200));
        reportInstance(toSecond, "mine.17", () -> Duration.ofMillis(200));

        assertThat(runsElsewhere()).isFalse();
    }

    @Test
    void aHostThatReachesNoPeerIsNotACopy() throws IOException {
        assertThat(runsElsewhere()).isFalse();
    }

    private boolean runsElsewhere() throws IOException {
        MemoryPresence presence = new MemoryPresence(new MemoryPresence.Board(), voter.id(), "mine");
        try (CopyCheck check = new CopyCheck(from, presence, "mine")) {
            check.begin(GROUP, Set.of(first.id(), second.id()));
            return check.isCopy();
        }
    }

    private void reportInstance(LoopbackPeers to, String boot, Supplier<Duration> age) {
        to.host(new ProtocolHandler() {
            @Override
            public String protocol() {
                return RaftChannelPool.PROTOCOL;
            }

            @Override
            public void handle(Channel channel) throws IOException {
                new RaftChannelHandler(() -> null, () -> known(boot, age.get())).handle(channel);
            }
        });
    }

    private VoterView known(String boot, Duration age) {
        Map<HostId, PresenceReport> reports = Map.of(voter.id(), new PresenceReport(boot, Map.of(), age, true));
        return new VoterView(GROUP, 7, voter.id()::equals, reports);
    }
}
