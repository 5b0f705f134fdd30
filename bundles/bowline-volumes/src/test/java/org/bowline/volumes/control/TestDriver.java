package org.bowline.volumes.control;

import io.fabric8.kubernetes.client.KubernetesClient;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.bowline.api.Subscription;
import org.bowline.api.cluster.Cluster;
import org.bowline.api.identity.HostId;
import org.bowline.driver.kubernetes.api.KubernetesAccess;
import org.bowline.driver.kubernetes.api.KubernetesAccess.Node;
import org.bowline.driver.kubernetes.api.NetworkOffer;
import org.bowline.kubernetes.client.api.ClusterState;
import org.bowline.testkit.kubernetes.TestApiServer;
import org.bowline.volumes.TestSite;
import org.bowline.volumes.keys.MasterKey;
import org.bowline.volumes.tree.TestTree;

/** Simulates the Kubernetes driver of all hosts, with a real API server. */
final class TestDriver {
    final Set<HostId> lost = ConcurrentHashMap.newKeySet();

    final List<MasterKey> secrets = new CopyOnWriteArrayList<>(List.of(TestTree.MASTER));
    final AtomicInteger apiUses = new AtomicInteger();

    private final List<Runnable> listeners = new CopyOnWriteArrayList<>();
    private final TestApiServer server;
    private final TestSite site;

    private volatile Duration age = Duration.ZERO;

    TestDriver(TestApiServer server, TestSite site) {
        this.server = server;
        this.site = site;

        server.watch(this::notifyListeners);
    }

    void notifyListeners() {
        listeners.forEach(Runnable::run);
    }

    void setCacheAge(Duration newAge) {
        age = newAge;
        notifyListeners();
    }

    KubernetesAccess on(HostId host) {
        return new Access(host);
    }

    private final class Access implements KubernetesAccess {
        private final HostId host;

        Access(HostId host) {
            this.host = host;
        }

        @Override
        public Optional<String> clusterId() {
            return site.agents
                    .get(0)
                    .group
                    .slice(Cluster.SLICE, Cluster.class)
                    .get(Cluster.KEY)
                    .map(cluster -> cluster.value().id());
        }

        @Override
        public KubernetesClient api() {
            apiUses.incrementAndGet();
            return server.client();
        }

        @Override
        public ClusterState state() {
            return server.state().withAge(age);
        }

        @Override
        public Subscription watch(Runnable changed) {
            listeners.add(changed);
            return () -> listeners.remove(changed);
        }

        @Override
        public List<Node> nodes() {
            return site.agents.stream()
                    .map(agent -> new Node(
                            agent.name,
                            agent.id,
                            agent.name,
                            "",
                            lost.contains(agent.id),
                            !lost.contains(agent.id),
                            true))
                    .toList();
        }

        @Override
        public NetworkOffer network() {
            throw new UnsupportedOperationException("There is no load balancer");
        }

        @Override
        public List<byte[]> deriveSecrets(String purpose) {
            return secrets.stream()
                    .map(key -> HexFormat.of().parseHex(key.secret()))
                    .toList();
        }

        @Override
        public List<String> editorKubeconfigs(String namespace) {
            throw unused();
        }

        @Override
        public List<String> execCommand(String containerId) {
            throw unused();
        }

        @Override
        public Path helm() {
            throw unused();
        }

        @Override
        public Path kubeconfig() {
            throw unused();
        }
    }

    private static AssertionError unused() {
        return new AssertionError("no test without nodes needs this method");
    }
}
