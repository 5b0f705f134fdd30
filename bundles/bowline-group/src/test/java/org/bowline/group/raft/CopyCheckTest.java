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
import org.bowline.group.raft.RaftChannelHandler.Known;
import org.bowline.testkit.LoopbackNetwork;
import org.bowline.testkit.LoopbackPeers;
import org.bowline.testkit.MemoryPresence;
import org.bowline.testkit.MemoryTrust;
import org.bowline.testkit.TestIdentity;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A voter starts and asks another host, which hears a start of it, or heard one. */
class CopyCheckTest {
    private static final String GROUP = "aaaaaaaaaaaaaaaa";

    private final LoopbackNetwork network = new LoopbackNetwork();
    private final TestIdentity asking = new TestIdentity();
    private final TestIdentity asked = new TestIdentity();
    private final TestIdentity second = new TestIdentity();
    private LoopbackPeers from;
    private LoopbackPeers to;
    private LoopbackPeers toSecond;

    @BeforeEach
    void start() throws IOException {
        var here = network.reserve();
        var there = network.reserve();
        var further = network.reserve();
        MemoryTrust trust = new MemoryTrust(asking.trusted(here), asked.trusted(there), second.trusted(further));
        from = new LoopbackPeers(network.join(here, asking, trust), trust);
        to = new LoopbackPeers(network.join(there, asked, trust), trust);
        toSecond = new LoopbackPeers(network.join(further, second, trust), trust);
    }

    @AfterEach
    void stop() throws IOException {
        from.close();
        to.close();
        toSecond.close();
    }

    @Test
    void whoSpeaksOnRunsElsewhere() throws IOException {
        heard(to, "other", () -> Duration.ofMillis(200));
        heard(toSecond, "other", () -> Duration.ofMillis(200));

        assertThat(runsElsewhere()).isTrue();
    }

    @Test
    void aBrokenChannelDoesNotEndTheWaitForAHostThatHearsAnotherStart() throws IOException {
        heard(to, "other", () -> Duration.ofMillis(200));
        AtomicInteger lookups = new AtomicInteger();
        heard(toSecond, "other", () -> {
            if (lookups.incrementAndGet() == 12) { // the sixth question, which is too early to be conclusive
                network.cut(asking.id(), second.id());
                network.heal();
            }
            return Duration.ofMillis(1500);
        });

        assertThat(runsElsewhere()).isTrue();
    }

    @Test
    void oneAloneIsNotBelieved() throws IOException {
        heard(to, "other", () -> Duration.ofMillis(200));

        assertThat(runsElsewhere()).isFalse();
    }

    @Test
    void whoseLastWordWasHeardJustNowHasEnded() throws IOException {
        long last = System.nanoTime();
        heard(to, "other", () -> Duration.ofNanos(System.nanoTime() - last));
        heard(toSecond, "other", () -> Duration.ofNanos(System.nanoTime() - last));

        assertThat(runsElsewhere()).isFalse();
    }

    @Test
    void aModuleThatIsReplacedIsNoOtherMachine() throws IOException {
        heard(to, "mine.17", () -> Duration.ofMillis(200));
        heard(toSecond, "mine.17", () -> Duration.ofMillis(200));

        assertThat(runsElsewhere()).isFalse();
    }

    @Test
    void whoFindsNobodyIsNoCopy() throws IOException {
        assertThat(runsElsewhere()).isFalse();
    }

    private boolean runsElsewhere() throws IOException {
        MemoryPresence presence = new MemoryPresence(new MemoryPresence.Board(), asking.id(), "mine");
        try (CopyCheck check = new CopyCheck(from, presence, "mine")) {
            check.begin(GROUP, Set.of(asked.id(), second.id()));
            return check.isCopy();
        }
    }

    private void heard(LoopbackPeers to, String boot, Supplier<Duration> ago) {
        to.host(new ProtocolHandler() {
            @Override
            public String protocol() {
                return RaftChannelPool.PROTOCOL;
            }

            @Override
            public void handle(Channel channel) throws IOException {
                new RaftChannelHandler(() -> null, () -> known(boot, ago.get())).handle(channel);
            }
        });
    }

    private Known known(String boot, Duration ago) {
        Map<HostId, PresenceReport> heard = Map.of(asking.id(), new PresenceReport(boot, Map.of(), ago, true));
        return new Known(GROUP, 7, asking.id()::equals, heard);
    }
}
