package org.bowline.peers.presence;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.bowline.api.Subscription;
import org.bowline.api.identity.HostId;
import org.bowline.api.peers.PresenceReport;
import org.bowline.peers.Node;
import org.bowline.testkit.LoopbackNetwork;
import org.bowline.testkit.TestHost;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class PresenceTest {
    /** Ten times as fast as usual. */
    private static final HeartbeatTiming FAST = new HeartbeatTiming(
            Duration.ofMillis(100), Duration.ofMillis(700), 3, Duration.ofMillis(10), Duration.ofMillis(20));

    /** As usual, but for the beats, which never come. */
    private static final HeartbeatTiming CHANGES_ONLY = new HeartbeatTiming(
            Duration.ofHours(1),
            Duration.ofHours(5),
            3,
            HeartbeatTiming.USUAL.ownPause(),
            HeartbeatTiming.USUAL.mergePause());

    private final LoopbackNetwork network = new LoopbackNetwork();
    private final List<Talker> talkers = new ArrayList<>();

    @AfterEach
    void end() {
        talkers.forEach(Talker::close);
    }

    @Test
    void everyHostHearsWhatEveryOtherSays() {
        Talker leader = talker(FAST);
        Talker one = talker(FAST);
        Talker other = talker(FAST);
        lead(leader, one, other);

        leader.says("content", "l");
        one.says("content", "1");
        other.says("content", "2");

        await().untilAsserted(() -> {
            for (Talker talker : talkers) {
                assertThat(talker.hears(leader)).contains("l");
                assertThat(talker.hears(one)).contains("1");
                assertThat(talker.hears(other)).contains("2");
                assertThat(talker.presence.heard()).hasSize(3);
            }
        });
        assertThat(other.presence.heard().get(one.id()).bootId()).isEqualTo(one.boot);
    }

    @Test
    void aChangeOnAFollowerIsOnTheOtherWithoutABeat() {
        Talker leader = talker(CHANGES_ONLY);
        Talker one = talker(CHANGES_ONLY);
        Talker other = talker(CHANGES_ONLY);
        lead(leader, one, other);
        one.says("content", "before");
        await().until(() -> other.hears(one).isPresent());

        one.says("content", "after");

        await().until(() -> other.hears(one).equals(Optional.of("after")));
    }

    @Test
    void progressReachesAllAndTheLeadersWatchersToo() {
        Talker leader = talker(FAST);
        Talker one = talker(FAST);
        Talker other = talker(FAST);
        lead(leader, one, other);
        await().until(() -> other.reaches(one));
        List<Optional<String>> told = new CopyOnWriteArrayList<>();
        leader.presence.watch(() -> told.add(leader.hears(one)));

        one.presence.sayProgress("content", "40 %".getBytes(UTF_8));

        await().until(() -> other.hears(one).isPresent() && told.contains(Optional.of("40 %")));
    }

    @Test
    void aValueThatIsTakenBackIsGoneEverywhere() {
        Talker leader = talker(FAST);
        Talker one = talker(FAST);
        lead(leader, one);
        one.says("content", "x");
        await().until(() -> leader.hears(one).isPresent());

        one.says("content", "");

        await().until(() -> leader.hears(one).isEmpty());
    }

    @Test
    void aHostThatIsCutOffIsUnreachableForAllAndComesBack() {
        Talker leader = talker(FAST);
        Talker one = talker(FAST);
        Talker other = talker(FAST);
        lead(leader, one, other);
        await().until(() -> other.reaches(one) && leader.reaches(one));

        network.isolate(one.id());

        await().until(() -> !leader.reaches(one) && !other.reaches(one));
        await().untilAsserted( // what it said before may be read only now
                        () -> assertThat(leader.presence.heard().get(one.id()).age())
                                .isGreaterThan(FAST.silence()));
        await().until( // beats that came before the cut may be read only now, too
                        () -> leader.reaches(other)
                                && other.reaches(leader)
                                && !leader.reaches(one)
                                && !other.reaches(one));

        network.heal();

        await().until(() -> leader.reaches(one) && other.reaches(one));
        await().until(() -> one.reaches(leader) && one.reaches(other));
    }

    @Test
    void withoutTheLeaderFollowersGoOnHearingEachOther() {
        Talker leader = talker(FAST);
        Talker one = talker(FAST);
        Talker other = talker(FAST);
        lead(leader, one, other);
        await().until(() -> one.reaches(other) && other.reaches(one));

        network.isolate(leader.id());
        await().until(() -> !one.reaches(leader) && !other.reaches(leader));
        one.says("content", "alone");
        await().until(() -> other.hears(one).equals(Optional.of("alone")));
        await().until(() -> one.reaches(other) && other.reaches(one));

        network.heal();
        await().until(() -> one.reaches(leader)
                && leader.reaches(one)
                && leader.reaches(other)
                && leader.hears(one).equals(Optional.of("alone")));
        await().until(() -> one.links() == 1 && other.links() == 1);
        await().until(() -> one.reaches(other) && other.reaches(one));
    }

    @Test
    void whoIsToldToDialEverybodyHearsEverybody() {
        Talker leader = talker(FAST);
        Talker one = talker(FAST);
        Talker other = talker(FAST);
        lead(leader, one, other);
        await().until(() -> one.reaches(other) && other.reaches(one));

        network.isolate(leader.id());
        one.presence.arrange(Set.of(leader.id(), other.id()), Set.of(leader.id()), false);
        other.presence.arrange(Set.of(leader.id(), one.id()), Set.of(leader.id()), false);

        one.says("content", "alone");
        await().until(() -> other.hears(one).equals(Optional.of("alone")));
        await().until(() -> !one.reaches(leader) && !other.reaches(leader));
        await().until(() -> one.reaches(other) && other.reaches(one));

        network.heal();
        one.presence.arrange(Set.of(leader.id()), Set.of(leader.id()), false);
        other.presence.arrange(Set.of(leader.id()), Set.of(leader.id()), false);
        await().until(() -> one.reaches(leader) && other.reaches(leader));
        await().until(() -> one.reaches(other) && other.reaches(one));
    }

    @Test
    void leadersTellEachOtherOfTheirFollowers() {
        Talker here = talker(FAST);
        Talker there = talker(FAST);
        Talker one = talker(FAST);
        Talker other = talker(FAST);
        link();
        here.presence.arrange(Set.of(there.id()), Set.of(there.id()), true);
        there.presence.arrange(Set.of(here.id()), Set.of(here.id()), true);
        one.presence.arrange(Set.of(here.id()), Set.of(here.id()), false);
        other.presence.arrange(Set.of(there.id()), Set.of(there.id()), false);

        one.says("content", "1");
        await().until(() -> other.hears(one).equals(Optional.of("1")));

        network.isolate(one.id());
        await().until(() -> !other.reaches(one) && !there.reaches(one));
        await().until(() -> other.reaches(here) && here.reaches(other));

        network.heal();
        await().until(() -> other.reaches(one) && there.reaches(one));
    }

    @Test
    void anExpelledHostIsForgottenByAll() {
        Talker leader = talker(FAST);
        Talker one = talker(FAST);
        Talker other = talker(FAST);
        lead(leader, one, other);
        await().until(() -> other.reaches(one) && leader.reaches(one));

        leader.node.trusts(leader.node, other.node);
        other.node.trusts(leader.node, other.node);

        await().untilAsserted(() -> {
            assertThat(leader.presence.heard()).doesNotContainKey(one.id());
            assertThat(other.presence.heard()).doesNotContainKey(one.id());
        });
    }

    @Test
    void anotherLeaderTakesOver() {
        Talker leader = talker(FAST);
        Talker heir = talker(FAST);
        Talker one = talker(FAST);
        Talker other = talker(FAST);
        lead(leader, heir, one, other);
        await().until(() -> one.reaches(other) && one.reaches(heir));
        network.isolate(leader.id());

        heir.presence.arrange(Set.of(), Set.of(), true);
        one.presence.arrange(Set.of(heir.id()), Set.of(heir.id()), false);
        other.presence.arrange(Set.of(heir.id()), Set.of(heir.id()), false);
        one.says("content", "new");

        await().until(() -> other.hears(one).equals(Optional.of("new")));
        await().until(() -> !one.reaches(leader) && !other.reaches(leader));
        await().until(() -> one.reaches(other) && heir.reaches(one));
    }

    @Test
    void anAgentThatIsStartedAnewSpeaksForItself() {
        Talker leader = talker(FAST);
        Talker one = talker(FAST);
        Talker other = talker(FAST);
        lead(leader, one, other);
        one.says("content", "first run");
        one.says("health", "first run");
        await().until(() -> other.hears(one).isPresent());

        Talker again = one.restarted();
        talkers.add(again);
        again.presence.arrange(Set.of(leader.id()), Set.of(leader.id()), false);
        again.says("content", "second run");

        await().untilAsserted(() -> {
            PresenceReport said = other.presence.heard().get(one.id());
            assertThat(said.bootId()).isEqualTo(again.boot);
            assertThat(said.text("content")).contains("second run");
            assertThat(said.text("health")).isEmpty();
        });
    }

    @Test
    void watchersAreCalledUntilTheyClose() {
        Talker leader = talker(FAST);
        Talker one = talker(FAST);
        lead(leader, one);
        List<Optional<String>> told = new CopyOnWriteArrayList<>();
        Subscription subscription = leader.presence.watch(() -> told.add(leader.hears(one)));

        one.says("content", "x");
        await().until(() -> told.contains(Optional.of("x")));
        subscription.close();
        one.says("content", "y");
        await().until(() -> leader.hears(one).equals(Optional.of("y")));

        assertThat(told).doesNotContain(Optional.of("y"));
    }

    @Test
    void whatIsTooLargeIsRefusedWithItsSize() {
        Talker alone = talker(FAST);

        assertThatThrownBy(() -> alone.presence.say("content", new byte[1025]))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("1025");
        for (int i = 0; i < PresenceMessageCodec.MAX_KEYS; i++) {
            alone.says("key" + i, "x");
        }
        assertThatThrownBy(() -> alone.says("one more", "x"))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("one more");
    }

    /** Links all, and arranges them as a leader and its followers. */
    private void lead(Talker leader, Talker... followers) {
        link();
        leader.presence.arrange(Set.of(), Set.of(), true);
        Stream.of(followers).forEach(f -> f.presence.arrange(Set.of(leader.id()), Set.of(leader.id()), false));
    }

    private void link() {
        Node.link(talkers.stream().map(talker -> talker.node).toArray(Node[]::new));
    }

    private Talker talker(HeartbeatTiming timing) {
        Talker talker = new Talker(new Node(network), timing);
        talkers.add(talker);
        return talker;
    }

    /** Or what a module says that was replaced alone would be old for all others. */
    @Test
    void eachRunOfThisModuleIsToldFromTheOneBefore() {
        Talker talker = talker(FAST);
        TestHost host = TestHost.linkable("node", Path.of("unused"));

        String first = bootOf(talker.node, host);
        String second = bootOf(talker.node, host);

        assertThat(first).startsWith(host.bootId()).isNotEqualTo(second);
    }

    private static String bootOf(Node node, TestHost host) {
        return new HeartbeatPresence(node.peers(), node.trust, node.identity, host, node.registry)
                .heard()
                .get(node.id())
                .bootId();
    }

    /** A host and its presence. */
    private static final class Talker {
        final Node node;
        final HeartbeatTiming timing;
        final String boot = UUID.randomUUID().toString();
        final HeartbeatPresence presence;

        Talker(Node node, HeartbeatTiming timing) {
            this.node = node;
            this.timing = timing;
            presence = new HeartbeatPresence(node.peers(), node.trust, node.id(), boot, timing, node.registry);
            node.serve(presence);
            presence.start();
        }

        Talker restarted() {
            presence.stop();
            node.unserve(presence);
            return new Talker(node, timing);
        }

        HostId id() {
            return node.id();
        }

        void says(String key, String value) {
            presence.say(key, value.getBytes(UTF_8));
        }

        Optional<String> hears(Talker other) {
            return Optional.ofNullable(presence.heard().get(other.id())).flatMap(said -> said.text("content"));
        }

        boolean reaches(Talker other) {
            Map<HostId, PresenceReport> heard = presence.heard();
            return heard.containsKey(other.id()) && heard.get(other.id()).reachable();
        }

        int links() {
            return node.channels();
        }

        void close() {
            presence.stop();
            node.close();
        }
    }
}
