package org.bowline.peers.presence;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import org.bowline.peers.Node;
import org.bowline.testkit.LoopbackNetwork;
import org.junit.jupiter.api.Test;

class CopiedHostTest {
    private static final HeartbeatTiming FAST = new HeartbeatTiming(
            Duration.ofMillis(100), Duration.ofMillis(700), 3, Duration.ofMillis(10), Duration.ofMillis(20));

    @Test
    void theOriginalIsKeptAndBothMachinesDetectTheCopy() {
        LoopbackNetwork network = new LoopbackNetwork();
        try (Node a = new Node(network);
                Node b = new Node(network)) {
            Node.link(a, b);
            HeartbeatPresence leader = start(a, "leader");
            a.serve(leader);
            leader.configurePeers(Set.of(), Set.of(), true);
            HeartbeatPresence first = start(b, "first");
            first.configurePeers(Set.of(a.id()), Set.of(a.id()), false);
            await().until(() -> heard(leader, b).equals(Optional.of("first")));

            HeartbeatPresence copy = start(b, "copy");
            copy.configurePeers(Set.of(a.id()), Set.of(a.id()), false);

            await().until(() -> copy.copy().equals(Optional.of("")));
            await().until(() -> first.copy().filter(at -> !at.isEmpty()).isPresent());
            await().until(() -> heard(leader, b).equals(Optional.of("first")));
            copy.stop();
            await().until(() -> first.copy().isEmpty());
            assertThat(leader.reports().get(b.id()).reachable()).isTrue();
            first.stop();
            leader.stop();
        }
    }

    @Test
    void aWithdrawnCopyNeverReplacesTheOriginalEvenIfItConnectsFirst() {
        LoopbackNetwork network = new LoopbackNetwork();
        try (Node a = new Node(network);
                Node b = new Node(network)) {
            Node.link(a, b);
            HeartbeatPresence copy = start(b, "copy");
            copy.withdraw();
            copy.configurePeers(Set.of(a.id()), Set.of(a.id()), false);
            HeartbeatPresence leader = start(a, "leader");
            a.serve(leader);
            leader.configurePeers(Set.of(), Set.of(), true);
            await().until(() -> !leader.links.open().isEmpty());

            HeartbeatPresence first = start(b, "first");
            first.configurePeers(Set.of(a.id()), Set.of(a.id()), false);

            await().until(() -> heard(leader, b).equals(Optional.of("first")));
            await().until(() -> first.copy().filter(at -> !at.isEmpty()).isPresent());
            assertThat(copy.isReplaced()).isTrue();
            assertThat(first.isReplaced()).isFalse();
            copy.stop();
            first.stop();
            leader.stop();
        }
    }

    private static HeartbeatPresence start(Node node, String boot) {
        HeartbeatPresence presence =
                new HeartbeatPresence(node.peers(), node.trust, node.id(), boot, FAST, node.registry);
        presence.publish("content", boot.getBytes(UTF_8));
        presence.start();
        return presence;
    }

    private static Optional<String> heard(HeartbeatPresence by, Node of) {
        return Optional.ofNullable(by.reports().get(of.id())).flatMap(report -> report.text("content"));
    }
}
