package org.bowline.kubernetes.client.api;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The informers and stores of all cached kinds. They can be started once. Thread-safe; no method blocks. */
final class Informers {
    private static final Logger LOG = LoggerFactory.getLogger(Informers.class);

    private final Map<Class<?>, ObjectStore<?>> stores = new HashMap<>();
    private final List<SharedIndexInformer<?>> informers = new ArrayList<>();
    private final CacheBudget budget;
    private volatile boolean stopped;

    /** @param failed receives the description of each error, after which the informer tries again */
    Informers(KubernetesClient client, Runnable changed, Consumer<String> failed) {
        budget = new CacheBudget(client.getKubernetesSerialization());
        KubernetesClient limited = Clients.forCache(client, budget);
        for (CachedKind<?> kind : ClusterState.KINDS) {
            add(kind, limited, changed).exceptionHandler((started, error) -> {
                String plural = HasMetadata.getPlural(kind.type());
                LOG.debug("Cannot watch {}", plural, error);
                failed.accept("cannot watch " + plural + ", because " + ApiCalls.describe(error));
                return true; // retry
            });
        }
    }

    private <T extends HasMetadata> SharedIndexInformer<T> add(
            CachedKind<T> kind, KubernetesClient client, Runnable changed) {
        ObjectStore<T> store = new ObjectStore<>(kind, budget, changed);
        SharedIndexInformer<T> informer =
                kind.informer(client).removeNamespaceIndex().itemStore(store);
        stores.put(kind.type(), store);
        informers.add(informer);
        return informer;
    }

    /** @param loaded called once for each kind */
    void start(Runnable loaded) {
        for (SharedIndexInformer<?> informer : informers) {
            informer.start().thenRun(loaded);
        }
    }

    boolean areWatching() {
        return informers.stream().allMatch(SharedIndexInformer::isWatching);
    }

    Optional<CacheOverflow> overflow() {
        return budget.overflow();
    }

    boolean isStopped() {
        return stopped;
    }

    /** Returns the objects by kind, or empty if some are missing. */
    Optional<Map<Class<?>, ObjectIndex<?>>> indexes() {
        if (!informers.stream().allMatch(SharedIndexInformer::hasSynced)) {
            return Optional.empty();
        }
        Map<Class<?>, ObjectIndex<?>> indexes = new HashMap<>();
        stores.forEach((type, store) -> indexes.put(type, store.index()));
        // Checked last, because objects may have been dropped in the meantime.
        return stopped || overflow().isPresent() ? Optional.empty() : Optional.of(indexes);
    }

    void stop() {
        stopped = true;
        informers.forEach(SharedIndexInformer::stop);
        stores.values().forEach(ObjectStore::clear);
    }
}
