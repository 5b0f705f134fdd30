package org.bowline.kubernetes.client.api;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.apps.DaemonSet;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.client.informers.cache.Cache;
import io.fabric8.kubernetes.client.informers.cache.ItemStore;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Stores an informer's objects without their bulky parts, and indexes them on demand. Thread-safe. */
final class ObjectStore<T extends HasMetadata> implements ItemStore<T> {
    private static final String LAST_APPLIED = "kubectl.kubernetes.io/last-applied-configuration";

    private final int capacity;
    private final Runnable changed;

    // Guarded by this.
    private final Map<String, T> objects = new LinkedHashMap<>(); // least recently changed first
    private @Nullable ObjectIndex<T> index;

    /** @param changed called after each change, without this store's lock */
    ObjectStore(int capacity, Runnable changed) {
        this.capacity = capacity;
        this.changed = changed;
    }

    synchronized ObjectIndex<T> index() {
        if (index == null) {
            index = new ObjectIndex<>(objects.values());
        }
        return index;
    }

    @Override
    public @Nullable T put(String key, T object) {
        trim(object);
        T previous;
        synchronized (this) {
            previous = objects.remove(key);
            objects.put(key, object);
            if (objects.size() > capacity) {
                objects.remove(objects.keySet().iterator().next());
            }
            index = null;
        }
        changed.run();
        return previous;
    }

    @Override
    public @Nullable T remove(String key) {
        T previous;
        synchronized (this) {
            previous = objects.remove(key);
            index = null;
        }
        changed.run();
        return previous;
    }

    @Override
    public String getKey(T object) {
        return Cache.metaNamespaceKeyFunc(object);
    }

    @Override
    public synchronized @Nullable T get(String key) {
        return objects.get(key);
    }

    @Override
    public synchronized Stream<String> keySet() {
        return List.copyOf(objects.keySet()).stream();
    }

    @Override
    public synchronized Stream<T> values() {
        return List.copyOf(objects.values()).stream();
    }

    @Override
    public synchronized int size() {
        return objects.size();
    }

    private static void trim(HasMetadata object) {
        object.getMetadata().setManagedFields(List.of());
        object.getMetadata().getAnnotations().remove(LAST_APPLIED);
        if (object instanceof Pod pod) {
            trim(pod.getSpec());
        } else if (object instanceof Deployment deployment) {
            trim(deployment.getSpec().getTemplate().getSpec());
        } else if (object instanceof StatefulSet set) {
            trim(set.getSpec().getTemplate().getSpec());
        } else if (object instanceof DaemonSet set) {
            trim(set.getSpec().getTemplate().getSpec());
        } else if (object instanceof Job job) {
            trim(job.getSpec().getTemplate().getSpec());
        }
    }

    private static void trim(PodSpec spec) {
        spec.getContainers().forEach(ObjectStore::trim);
        spec.getInitContainers().forEach(ObjectStore::trim);
    }

    private static void trim(Container container) {
        container.setCommand(List.of());
        container.setArgs(List.of());
        container.setEnv(List.of());
    }
}
