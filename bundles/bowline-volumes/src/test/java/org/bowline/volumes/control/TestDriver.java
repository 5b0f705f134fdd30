package org.bowline.volumes.control;

import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.bowline.api.Actor;
import org.bowline.api.Subscription;
import org.bowline.api.identity.HostId;
import org.bowline.driver.kubernetes.api.KubernetesAccess;
import org.bowline.driver.kubernetes.api.KubernetesAccess.Node;
import org.bowline.kubernetes.client.api.ClusterState;
import org.bowline.testkit.kubernetes.TestApiServer;
import org.bowline.volumes.TestSite;

/** Stands in for the Kubernetes driver of all hosts, with a real API server, and with directories as volumes. */
final class TestDriver {
    final Set<HostId> lost = ConcurrentHashMap.newKeySet();
    final List<KubernetesAccess.RemovalGuard> guards = new CopyOnWriteArrayList<>();
    final Map<HostId, Supplier<Set<String>>> reservations = new ConcurrentHashMap<>();
    final AtomicInteger apiUses = new AtomicInteger();
    private final List<KubernetesAccess.Volume> volumes = new CopyOnWriteArrayList<>();
    private final List<Runnable> listeners = new CopyOnWriteArrayList<>();
    private final TestApiServer server;
    private final TestSite site;
    private final Path directory;
    private volatile Duration age = Duration.ZERO;

    TestDriver(TestApiServer server, TestSite site, Path directory) {
        this.server = server;
        this.site = site;
        this.directory = directory;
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
            return Optional.of("cluster-1");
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
        public List<Volume> volumes() {
            return List.copyOf(volumes);
        }

        @Override
        public Path volumePath(String name) {
            return directory.resolve(host + "-" + name);
        }

        @Override
        public Path volumeStagingPath() {
            return volumePath("staging");
        }

        @Override
        public void importVolume(String name, String claim, Path files) throws IOException {
            Files.move(files, volumePath(name));
            volumes.add(new Volume(name, claim, host, host.value(), 1));
            notifyListeners();
        }

        @Override
        public List<String> execCommand(String containerId) {
            throw unused();
        }

        @Override
        public Subscription guardRemoval(RemovalGuard guard) {
            guards.add(guard);
            return () -> guards.remove(guard);
        }

        @Override
        public Subscription reserveVolumes(Supplier<Set<String>> names) {
            reservations.put(host, names);
            return () -> reservations.remove(host);
        }

        @Override
        public Path helm() {
            throw unused();
        }

        @Override
        public Path kubeconfig() {
            throw unused();
        }

        @Override
        public List<Volume> currentVolumes() {
            throw unused();
        }

        @Override
        public void eraseVolume(Volume volume, Actor actor) {
            throw unused();
        }
    }

    private static AssertionError unused() {
        return new AssertionError("no test without nodes needs this method");
    }
}
