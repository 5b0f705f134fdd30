package org.bowline.volumes.control;

import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodCondition;
import io.fabric8.kubernetes.api.model.PodConditionBuilder;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.Resource;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.bowline.base.thread.ReconcileLoop;
import org.bowline.volumes.node.LocalVolumes;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A StatefulSet with one pod that appends rows to a file. It simulates the set's controller, the scheduler and the
 * kubelets, and knows only what they would: a pod mounts the path in its PersistentVolume once, and then keeps that
 * directory. Thread-safe.
 */
final class NodelessDatabase {
    static final String NAMESPACE = "default";
    static final String CLAIM = NAMESPACE + "/data";

    private static final Logger LOG = LoggerFactory.getLogger(NodelessDatabase.class);
    private static final Duration RETRY = Duration.ofMillis(200);
    private static final String STATEFUL_SET = """
            apiVersion: apps/v1
            kind: StatefulSet
            metadata: {name: db, namespace: default}
            spec:
              selector: {matchLabels: {app: db}}
              template:
                metadata: {labels: {app: db}}
                spec:
                  containers: [{name: main, image: database}]
                  volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]
            """;

    private record Running(String pod, Path file) {}

    private final NodelessSite site;
    private final KubernetesClient api;
    private final Resource<StatefulSet> set;
    private final Resource<Pod> pod;
    private final Resource<PersistentVolumeClaim> claim;
    private final Map<NodelessHost, Running> running = new HashMap<>(); // guarded by this
    private final ReconcileLoop loop = new ReconcileLoop("kubelets", this::round);
    private String endpoint = ""; // the uid of the pod that receives requests; guarded by this

    NodelessDatabase(NodelessSite site) {
        this.site = site;
        api = site.server.client();
        set = api.apps().statefulSets().inNamespace(NAMESPACE).withName("db");
        pod = api.pods().inNamespace(NAMESPACE).withName("db-0");
        claim = api.persistentVolumeClaims().inNamespace(NAMESPACE).withName("data");
        site.server.watch(loop::wake);
        loop.start();
    }

    void wake() {
        loop.wake();
    }

    void close() {
        loop.close();
    }

    boolean isInstalled() {
        return set.get() != null;
    }

    void install() {
        if (!isInstalled()) {
            api.resource(STATEFUL_SET).create();
        }
    }

    synchronized void uninstall() {
        set.delete();
        pod.delete();
        claim.delete();
    }

    void restart() {
        pod.delete();
    }

    synchronized void stopOn(NodelessHost host) {
        running.remove(host);
    }

    synchronized List<NodelessHost> writers() {
        return site.hosts(host -> host.isConnected() && running.containsKey(host));
    }

    synchronized void write(long row) throws IOException {
        Files.writeString(file(), row + "\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    }

    synchronized Set<Long> read() throws IOException {
        return Files.readAllLines(file()).stream().map(Long::valueOf).collect(Collectors.toSet());
    }

    private Path file() throws IOException {
        return writers().stream()
                .map(running::get)
                .filter(one -> one.pod().equals(endpoint))
                .findFirst()
                .orElseThrow(() -> new IOException("No pod is reachable"))
                .file();
    }

    synchronized Duration round() {
        try {
            if (site.hasApi()) {
                reconcile();
            }
            return ReconcileLoop.IDLE;
        } catch (IOException | KubernetesClientException e) {
            LOG.debug("The pod cannot run yet: {}", e.toString());
            return RETRY;
        }
    }

    private void reconcile() throws IOException {
        Pod current = pod.get();
        endpoint = current == null || current.isMarkedForDeletion()
                ? ""
                : current.getMetadata().getUid();
        running.entrySet()
                .removeIf(one ->
                        one.getKey().isConnected() && !one.getValue().pod().equals(endpoint));
        if (current == null) {
            createPod();
            return;
        }
        NodelessHost node =
                node(host -> host.name.equals(current.getSpec().getNodeName())).orElse(null);
        if (node == null || (node.isConnected() && current.isMarkedForDeletion())) {
            pod.withGracePeriod(0).delete();
        } else if (node.isConnected()) {
            try {
                mount(node);
            } finally {
                setReady(current, running.containsKey(node));
            }
        }
    }

    private Optional<NodelessHost> node(Predicate<NodelessHost> filter) {
        return site.nodes.stream().filter(filter).findFirst();
    }

    private void createPod() throws IOException {
        if (!isInstalled()) {
            return;
        }
        if (claim.get() == null) {
            node(NodelessHost::isConnected)
                    .ifPresent(node ->
                            api.resource(Fixtures.pending(CLAIM, node.name)).create());
        }
        List<String> hosts = boundVolume()
                .getSpec()
                .getNodeAffinity()
                .getRequired()
                .getNodeSelectorTerms()
                .get(0)
                .getMatchExpressions()
                .get(0)
                .getValues();
        node(host -> host.isConnected() && hosts.contains(host.id.value())).ifPresent(node -> {
            Pod created = Fixtures.pod(NAMESPACE, "db-0", "data");
            created.getSpec().setNodeName(node.name);
            api.resource(created).create();
        });
    }

    private PersistentVolume boundVolume() throws IOException {
        PersistentVolumeClaim current = claim.get();
        if (current == null || current.isMarkedForDeletion() || !PersistentVolumes.isBound(current)) {
            throw new IOException("The claim is not bound");
        }
        return api.persistentVolumes()
                .withName(current.getSpec().getVolumeName())
                .require();
    }

    private void mount(NodelessHost node) throws IOException {
        if (!running.containsKey(node)) {
            Path path = Path.of(boundVolume().getSpec().getLocal().getPath());
            Path onHost = node.volumes.root().resolve(new LocalVolumes().root().relativize(path));
            running.put(node, new Running(endpoint, onHost.toRealPath().resolve("rows")));
        }
    }

    private void setReady(Pod current, boolean ready) {
        List<PodCondition> conditions = List.of(new PodConditionBuilder()
                .withType("Ready")
                .withStatus(ready ? "True" : "False")
                .build());
        if (!conditions.equals(current.getStatus().getConditions())) {
            current.getStatus().setConditions(conditions);
            api.resource(current).updateStatus();
        }
    }
}
