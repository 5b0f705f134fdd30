package org.bowline.kubernetes.client.api;

import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import java.util.Map;

/**
 * Selects the objects of one kind that are cached.
 *
 * @param labels the label selector
 * @param fields the field selector
 * @param capacity the number of objects above which the least recently changed are dropped
 */
record CachedKind<T extends HasMetadata>(
        Class<T> type, Map<String, String> labels, Map<String, String> fields, int capacity) {
    static final CachedKind<Secret> HELM_RELEASES =
            new CachedKind<>(Secret.class, Map.of("owner", "helm"), Map.of(), Integer.MAX_VALUE);

    /** Events only explain a problem, and a failing workload can produce any number of them. */
    static final CachedKind<Event> WARNINGS = new CachedKind<>(Event.class, Map.of(), Map.of("type", "Warning"), 2000);

    private static final long PAGE_SIZE = 10; // objects of up to 1.5 MiB; a page is in the heap several times
    private static final long EVENT_PAGE_SIZE = 50;

    static <T extends HasMetadata> CachedKind<T> all(Class<T> type) {
        return new CachedKind<>(type, Map.of(), Map.of(), Integer.MAX_VALUE);
    }

    /** Returns an informer that has not been started, and never resynchronises. */
    SharedIndexInformer<T> informer(KubernetesClient client) {
        return client.resources(type)
                .inAnyNamespace()
                .withLabels(labels)
                .withFields(fields)
                .withLimit(type == Event.class ? EVENT_PAGE_SIZE : PAGE_SIZE)
                .runnableInformer(0);
    }
}
