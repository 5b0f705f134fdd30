package org.bowline.kubernetes.client.api;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Namespace;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.apps.DaemonSet;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.networking.v1.Ingress;
import io.fabric8.kubernetes.api.model.networking.v1.IngressClass;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import io.fabric8.kubernetes.api.model.storage.StorageClass;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * The cached objects of a cluster at one moment. Each kind has its own watch, so one kind can be ahead of another. An
 * index is the same instance in successive states for as long as its kind has not changed.
 *
 * <p>The objects are incomplete, so patch them instead of writing them back. They lack their managed fields, kubectl's
 * last applied configuration, and annotations of more than 1024 characters. Workloads lack their pod template. A pod's
 * spec has only its node, whether it uses the host's network, its claims, and the names, images and ports of its
 * containers. In a status, texts end after 1024 characters, and implausibly long lists are cut short.
 *
 * <p>Immutable and thread-safe. No method blocks.
 */
public final class ClusterState {
    /** The age from which a state is stale. It allows for two missed checks of the API server. */
    public static final Duration MAX_AGE = Duration.ofSeconds(10);

    /** Events are omitted: they can flood, and the API server cannot resume their watch after a quiet period. */
    static final List<CachedKind<?>> KINDS = List.of(
            CachedKind.all(Node.class),
            CachedKind.all(Namespace.class),
            CachedKind.PODS,
            CachedKind.all(Service.class),
            CachedKind.all(PersistentVolumeClaim.class),
            CachedKind.all(PersistentVolume.class),
            CachedKind.all(StorageClass.class),
            CachedKind.all(Deployment.class),
            CachedKind.all(StatefulSet.class),
            CachedKind.all(DaemonSet.class),
            CachedKind.all(NetworkPolicy.class),
            CachedKind.all(Ingress.class),
            CachedKind.all(IngressClass.class),
            CachedKind.SECRETS);

    private final Map<Class<?>, ObjectIndex<?>> indexes;
    private final Duration age;

    ClusterState(Map<Class<?>, ObjectIndex<?>> indexes, Duration age) {
        this.indexes = Map.copyOf(indexes);
        this.age = age;
    }

    /** Like {@link #of(Collection)}. */
    public static ClusterState of(HasMetadata... objects) {
        return of(List.of(objects));
    }

    /** Returns a current state with the given objects. Kinds that are not cached are ignored. */
    public static ClusterState of(Collection<? extends HasMetadata> objects) {
        Map<Class<?>, ObjectIndex<?>> indexes = new HashMap<>();
        for (CachedKind<?> kind : KINDS) {
            indexes.put(
                    kind.type(),
                    new ObjectIndex<>(
                            objects.stream().filter(kind.type()::isInstance).toList()));
        }
        return new ClusterState(indexes, Duration.ZERO);
    }

    /** Returns the same objects with another age. */
    public ClusterState withAge(Duration newAge) {
        return new ClusterState(indexes, newAge);
    }

    /**
     * Returns the time from the last proof that the cache was current until this state was taken; normally up to 3 s.
     */
    public Duration age() {
        return age;
    }

    /** Returns whether the state is too old to act on, or to show anything as healthy. */
    public boolean isStale() {
        return age.compareTo(MAX_AGE) >= 0;
    }

    public ObjectIndex<Node> nodes() {
        return index(Node.class);
    }

    public ObjectIndex<Namespace> namespaces() {
        return index(Namespace.class);
    }

    /** Returns the pods. If hundreds have finished, some of those are missing, but none that mounts a claim. */
    public ObjectIndex<Pod> pods() {
        return index(Pod.class);
    }

    public ObjectIndex<Service> services() {
        return index(Service.class);
    }

    public ObjectIndex<PersistentVolumeClaim> claims() {
        return index(PersistentVolumeClaim.class);
    }

    public ObjectIndex<PersistentVolume> volumes() {
        return index(PersistentVolume.class);
    }

    public ObjectIndex<StorageClass> storageClasses() {
        return index(StorageClass.class);
    }

    public ObjectIndex<Deployment> deployments() {
        return index(Deployment.class);
    }

    public ObjectIndex<StatefulSet> statefulSets() {
        return index(StatefulSet.class);
    }

    public ObjectIndex<DaemonSet> daemonSets() {
        return index(DaemonSet.class);
    }

    public ObjectIndex<NetworkPolicy> networkPolicies() {
        return index(NetworkPolicy.class);
    }

    public ObjectIndex<Ingress> ingresses() {
        return index(Ingress.class);
    }

    public ObjectIndex<IngressClass> ingressClasses() {
        return index(IngressClass.class);
    }

    /** Returns the metadata of the Secrets whose label {@code owner} is {@code helm} or {@code bowline}. */
    public ObjectIndex<Secret> secrets() {
        return index(Secret.class);
    }

    @SuppressWarnings("unchecked") // each index is stored under the class of its objects
    private <T extends HasMetadata> ObjectIndex<T> index(Class<T> type) {
        return (ObjectIndex<T>) Objects.requireNonNull(indexes.get(type));
    }
}
