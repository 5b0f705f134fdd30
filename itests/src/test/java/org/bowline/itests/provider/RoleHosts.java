package org.bowline.itests.provider;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import org.bowline.api.cluster.Assignment;
import org.bowline.api.cluster.Assignment.Peer;
import org.bowline.api.cluster.NodeRole;
import org.bowline.api.cluster.Placement;
import org.bowline.api.cluster.RoleDriver;
import org.bowline.api.cluster.RoleState;
import org.bowline.api.content.Digest;
import org.bowline.api.identity.HostId;
import org.bowline.driver.process.ProcessDriver;
import org.bowline.itests.ProviderFile;
import org.bowline.itests.Site;
import org.bowline.testkit.MemoryContentStore;
import org.bowline.testkit.TestHost;

/** Simulated hosts on separate loopback addresses. Roles are assigned one at a time, as in the cluster module. */
final class RoleHosts implements AutoCloseable {
    private static final Duration LIMIT = Site.TIMEOUT;
    private static final String SECRET = "0123456789abcdef".repeat(4);
    private static final String IDS = "abcdefghijklmnopqrstuvwxyz";

    /** Avoids address conflicts with concurrent test runs. */
    private final String network = "127.%d.%d."
            .formatted(
                    ThreadLocalRandom.current().nextInt(1, 255),
                    ThreadLocalRandom.current().nextInt(256));

    private final Path folder;
    private final MemoryContentStore store = new MemoryContentStore();
    private final Digest provider;
    private final List<Node> nodes = new ArrayList<>();

    /** One host with its role. */
    record Node(Peer peer, Path data, RoleDriver driver, boolean first) {}

    /** @param name the name of a directory in {@code providers} */
    RoleHosts(String name, Path folder) throws IOException {
        this.folder = folder;
        Path file = ProviderFile.write(folder.resolve(name), Path.of("../examples/providers", name));
        provider = store.put(Files.readAllBytes(file));
    }

    /** Adds a host, and waits until its role is running. */
    Node join(int number, NodeRole role) throws IOException {
        Peer peer = new Peer(
                new HostId(IDS.substring(number, number + 1).repeat(HostId.LENGTH)),
                "edge-" + number,
                network + number,
                role,
                0);
        Path data = Files.createDirectories(folder.resolve(peer.name()));
        RoleDriver driver = new ProcessDriver(TestHost.linkable(peer.name(), data), store);
        Node node = new Node(peer, data, driver, nodes.isEmpty());
        assertThat(driver.check(new Placement(
                                provider, Map.of(), Optional.empty(), peer, List.of(peer), Map.of(), false))
                        .missing())
                .isEmpty();
        if (!node.first()) {
            nodes.get(0).driver().admit(assignment(nodes.get(0)), peer);
        }
        nodes.add(node);
        reconcile();
        return node;
    }

    /** Removes a host. A host whose process has died takes no part in its own removal. */
    void leave(Node node) throws IOException {
        Node other = nodes.stream().filter(one -> one != node).findFirst().orElseThrow();
        other.driver().expel(assignment(other), node.peer());
        nodes.remove(node);
        node.driver().stop(true);
        reconcile();
    }

    /** Applies the current membership to all hosts, and waits until all are running. */
    void reconcile() throws IOException {
        for (Node node : nodes) {
            Site.await(node.peer().name() + " runs", LIMIT, () -> state(node).state() == RoleState.State.RUNNING);
        }
    }

    RoleState state(Node node) throws IOException {
        return node.driver().reconcile(assignment(node));
    }

    Assignment assignment(Node node) {
        return new Assignment(
                "c1",
                "site",
                Optional.of(provider),
                Map.of(),
                SECRET,
                node.first(),
                node.peer(),
                nodes.stream().map(Node::peer).toList(),
                nodes.stream().map(Node::peer).toList(),
                Map.of());
    }

    @Override
    public void close() throws IOException {
        for (Node node : nodes) {
            node.driver().stop(true);
        }
    }
}
