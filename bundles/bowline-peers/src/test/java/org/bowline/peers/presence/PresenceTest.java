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
    /** About ten times faster than the defaults. */
    private static final HeartbeatTiming FAST = new HeartbeatTiming(
            Duration.ofMillis(100), Duration.ofMillis(700), 3, Duration.ofMillis(10), Duration.ofMillis(20));

    /** The defaults, but with no heartbeats during the test. */
    private static final HeartbeatTiming CHANGES_ONLY = new HeartbeatTiming(
            Duration.ofHours(1),
            Duration.ofHours(5),
            3,
            HeartbeatTiming.DEFAULT.ownPause(),
            HeartbeatTiming.DEFAULT.mergePause());

    private final LoopbackNetwork network = new LoopbackNetwork();
    private final List<PresenceHost> hosts = new ArrayList<>();

    @AfterEach
    void end() {
        hosts.forEach(PresenceHost::close);
    }

    @Test
    void everyHostReceivesTheValuesOfAllOthers() {
        PresenceHost leader = newHost(FAST);
        PresenceHost one = newHost(FAST);
        PresenceHost other = newHost(FAST);
        lead(leader, one, other);

        leader.publish("content", "l");
        one.publish("content", "1");
        other.publish("content", "2");

        await().untilAsserted(() -> {
            for (PresenceHost host : hosts) {
                assertThat(host.contentOf(leader)).contains("l");
                assertThat(host.contentOf(one)).contains("1");
                assertThat(host.contentOf(other)).contains("2");
                assertThat(host.presence.reports()).hasSize(3);
            }
        });
        assertThat(other.presence.reports().get(one.id()).bootId()).isEqualTo(one.boot);
    }

    @Test
    void aChangeReachesOtherFollowersWithoutAHeartbeat() {
        PresenceHost leader = newHost(CHANGES_ONLY);
        PresenceHost one = newHost(CHANGES_ONLY);
        PresenceHost other = newHost(CHANGES_ONLY);
        lead(leader, one, other);
        one.publish("content", "before");
        await().until(() -> other.contentOf(one).isPresent());

        one.publish("content", "after");

        await().until(() -> other.contentOf(one).equals(Optional.of("after")));
    }

    @Test
    void progressReachesAllHostsAndTheLeadersWatchers() {
        PresenceHost leader = newHost(FAST);
        PresenceHost one = newHost(FAST);
        PresenceHost other = newHost(FAST);
        lead(leader, one, other);
        await().until(() -> other.reaches(one));
        List<Optional<String>> observed = new CopyOnWriteArrayList<>();
        leader.presence.watch(() -> observed.add(leader.contentOf(one)));

        one.presence.publishProgress("content", "40 %".getBytes(UTF_8));

        await().until(() -> other.contentOf(one).isPresent() && observed.contains(Optional.of("40 %")));
    }

    @Test
    void aClearedValueIsRemovedOnOtherHosts() {
        PresenceHost leader = newHost(FAST);
        PresenceHost one = newHost(FAST);
        lead(leader, one);
        one.publish("content", "x");
        await().until(() -> leader.contentOf(one).isPresent());

        one.publish("content", "");

        await().until(() -> leader.contentOf(one).isEmpty());
    }

    @Test
    void aPartitionedHostIsUnreachableUntilTheNetworkHeals() {
        PresenceHost leader = newHost(FAST);
        PresenceHost one = newHost(FAST);
        PresenceHost other = newHost(FAST);
        lead(leader, one, other);
        await().until(() -> other.reaches(one) && leader.reaches(one));

        network.isolate(one.id());

        await().until(() -> !leader.reaches(one) && !other.reaches(one));
        await().untilAsserted( // earlier messages may arrive late
                        () -> assertThat(leader.presence.reports().get(one.id()).age())
                                .isGreaterThan(FAST.silence()));
        await().until( // heartbeats from before the partition may arrive late too
                        () -> leader.reaches(other)
                                && other.reaches(leader)
                                && !leader.reaches(one)
                                && !other.reaches(one));

        network.heal();

        await().until(() -> leader.reaches(one) && other.reaches(one));
        await().until(() -> one.reaches(leader) && one.reaches(other));
    }

    @Test
    void followersStayInContactWithoutTheLeader() {
        PresenceHost leader = newHost(FAST);
        PresenceHost one = newHost(FAST);
        PresenceHost other = newHost(FAST);
        lead(leader, one, other);
        await().until(() -> one.reaches(other) && other.reaches(one));

        network.isolate(leader.id());
        await().until(() -> !one.reaches(leader) && !other.reaches(leader));
        one.publish("content", "alone");
        await().until(() -> other.contentOf(one).equals(Optional.of("alone")));
        await().until(() -> one.reaches(other) && other.reaches(one));

        network.heal();
        await().until(() -> one.reaches(leader)
                && leader.reaches(one)
                && leader.reaches(other)
                && leader.contentOf(one).equals(Optional.of("alone")));
        await().until(() -> one.links() == 1 && other.links() == 1);
        await().until(() -> one.reaches(other) && other.reaches(one));
    }

    @Test
    void followersInAFullMeshSeeEachOther() {
        PresenceHost leader = newHost(FAST);
        PresenceHost one = newHost(FAST);
        PresenceHost other = newHost(FAST);
        lead(leader, one, other);
        await().until(() -> one.reaches(other) && other.reaches(one));

        network.isolate(leader.id());
        one.presence.configurePeers(Set.of(leader.id(), other.id()), Set.of(leader.id()), false);
        other.presence.configurePeers(Set.of(leader.id(), one.id()), Set.of(leader.id()), false);

        one.publish("content", "alone");
        await().until(() -> other.contentOf(one).equals(Optional.of("alone")));
        await().until(() -> !one.reaches(leader) && !other.reaches(leader));
        await().until(() -> one.reaches(other) && other.reaches(one));

        network.heal();
        one.presence.configurePeers(Set.of(leader.id()), Set.of(leader.id()), false);
        other.presence.configurePeers(Set.of(leader.id()), Set.of(leader.id()), false);
        await().until(() -> one.reaches(leader) && other.reaches(leader));
        await().until(() -> one.reaches(other) && other.reaches(one));
    }

    @Test
    void leadersForwardTheirFollowersToEachOther() {
        PresenceHost here = newHost(FAST);
        PresenceHost there = newHost(FAST);
        PresenceHost one = newHost(FAST);
        PresenceHost other = newHost(FAST);
        link();
        here.presence.configurePeers(Set.of(there.id()), Set.of(there.id()), true);
        there.presence.configurePeers(Set.of(here.id()), Set.of(here.id()), true);
        one.presence.configurePeers(Set.of(here.id()), Set.of(here.id()), false);
        other.presence.configurePeers(Set.of(there.id()), Set.of(there.id()), false);

        one.publish("content", "1");
        await().until(() -> other.contentOf(one).equals(Optional.of("1")));

        network.isolate(one.id());
        await().until(() -> !other.reaches(one) && !there.reaches(one));
        await().until(() -> other.reaches(here) && here.reaches(other));

        network.heal();
        await().until(() -> other.reaches(one) && there.reaches(one));
    }

    @Test
    void aFormerLeaderStillReachesTheOtherFollowers() {
        PresenceHost leader = newHost(FAST);
        PresenceHost former = newHost(FAST);
        PresenceHost one = newHost(FAST);
        lead(leader, one);
        former.presence.configurePeers(Set.of(leader.id()), Set.of(leader.id()), true);
        await().until(() -> former.reaches(one));

        former.presence.configurePeers(Set.of(leader.id()), Set.of(leader.id()), false);

        await().during(FAST.silence().multipliedBy(2)).until(() -> former.reaches(one));
    }

    @Test
    void aRemovedHostIsForgottenByAll() {
        PresenceHost leader = newHost(FAST);
        PresenceHost one = newHost(FAST);
        PresenceHost other = newHost(FAST);
        lead(leader, one, other);
        await().until(() -> other.reaches(one) && leader.reaches(one));

        leader.node.trusts(leader.node, other.node);
        other.node.trusts(leader.node, other.node);

        await().untilAsserted(() -> {
            assertThat(leader.presence.reports()).doesNotContainKey(one.id());
            assertThat(other.presence.reports()).doesNotContainKey(one.id());
        });
    }

    @Test
    void anotherLeaderTakesOver() {
        PresenceHost leader = newHost(FAST);
        PresenceHost successor = newHost(FAST);
        PresenceHost one = newHost(FAST);
        PresenceHost other = newHost(FAST);
        lead(leader, successor, one, other);
        await().until(() -> one.reaches(other) && one.reaches(successor));
        network.isolate(leader.id());

        successor.presence.configurePeers(Set.of(), Set.of(), true);
        one.presence.configurePeers(Set.of(successor.id()), Set.of(successor.id()), false);
        other.presence.configurePeers(Set.of(successor.id()), Set.of(successor.id()), false);
        one.publish("content", "new");

        await().until(() -> other.contentOf(one).equals(Optional.of("new")));
        await().until(() -> !one.reaches(leader) && !other.reaches(leader));
        await().until(() -> one.reaches(other) && successor.reaches(one));
    }

    @Test
    void aRestartedAgentReplacesItsOldValues() {
        PresenceHost leader = newHost(FAST);
        PresenceHost one = newHost(FAST);
        PresenceHost other = newHost(FAST);
        lead(leader, one, other);
        one.publish("content", "first run");
        one.publish("health", "first run");
        await().until(() -> other.contentOf(one).isPresent());

        PresenceHost again = one.restarted();
        hosts.add(again);
        again.presence.configurePeers(Set.of(leader.id()), Set.of(leader.id()), false);
        again.publish("content", "second run");

        await().untilAsserted(() -> {
            PresenceReport report = other.presence.reports().get(one.id());
            assertThat(report.bootId()).isEqualTo(again.boot);
            assertThat(report.text("content")).contains("second run");
            assertThat(report.text("health")).isEmpty();
        });
    }

    @Test
    void watchersAreCalledUntilTheyUnsubscribe() {
        PresenceHost leader = newHost(FAST);
        PresenceHost one = newHost(FAST);
        lead(leader, one);
        List<Optional<String>> observed = new CopyOnWriteArrayList<>();
        Subscription subscription = leader.presence.watch(() -> observed.add(leader.contentOf(one)));

        one.publish("content", "x");
        await().until(() -> observed.contains(Optional.of("x")));
        subscription.close();
        one.publish("content", "y");
        await().until(() -> leader.contentOf(one).equals(Optional.of("y")));

        assertThat(observed).doesNotContain(Optional.of("y"));
    }

    @Test
    void oversizedValuesAndExtraKeysAreRefused() {
        PresenceHost alone = newHost(FAST);

        assertThatThrownBy(() -> alone.presence.publish("content", new byte[1025]))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("1025");
        for (int i = 0; i < PresenceMessageCodec.MAX_KEYS; i++) {
            alone.publish("key" + i, "x");
        }
        assertThatThrownBy(() -> alone.publish("one more", "x"))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("one more");
    }

    /** Links all hosts and arranges them as a leader with followers. */
    private void lead(PresenceHost leader, PresenceHost... followers) {
        link();
        leader.presence.configurePeers(Set.of(), Set.of(), true);
        Stream.of(followers).forEach(f -> f.presence.configurePeers(Set.of(leader.id()), Set.of(leader.id()), false));
    }

    private void link() {
        Node.link(hosts.stream().map(host -> host.node).toArray(Node[]::new));
    }

    private PresenceHost newHost(HeartbeatTiming timing) {
        PresenceHost host = new PresenceHost(new Node(network), timing);
        hosts.add(host);
        return host;
    }

    /** If a module is replaced without an agent restart, it needs a new boot id, or peers would discard its updates. */
    @Test
    void eachStartOfThisModuleHasANewBootId() {
        PresenceHost one = newHost(FAST);
        TestHost host = TestHost.linkable("node", Path.of("unused"));

        String first = bootOf(one.node, host);
        String second = bootOf(one.node, host);

        assertThat(first).startsWith(host.bootId()).isNotEqualTo(second);
    }

    private static String bootOf(Node node, TestHost host) {
        return new HeartbeatPresence(node.peers(), node.trust, node.identity, host, node.registry)
                .reports()
                .get(node.id())
                .bootId();
    }

    /** A host and its presence service. */
    private static final class PresenceHost {
        final Node node;
        final HeartbeatTiming timing;
        final String boot = UUID.randomUUID().toString();
        final HeartbeatPresence presence;

        PresenceHost(Node node, HeartbeatTiming timing) {
            this.node = node;
            this.timing = timing;
            presence = new HeartbeatPresence(node.peers(), node.trust, node.id(), boot, timing, node.registry);
            node.serve(presence);
            presence.start();
        }

        PresenceHost restarted() {
            presence.stop();
            node.unserve(presence);
            return new PresenceHost(node, timing);
        }

        HostId id() {
            return node.id();
        }

        void publish(String key, String value) {
            presence.publish(key, value.getBytes(UTF_8));
        }

        Optional<String> contentOf(PresenceHost other) {
            return Optional.ofNullable(presence.reports().get(other.id())).flatMap(report -> report.text("content"));
        }

        boolean reaches(PresenceHost other) {
            Map<HostId, PresenceReport> heard = presence.reports();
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
