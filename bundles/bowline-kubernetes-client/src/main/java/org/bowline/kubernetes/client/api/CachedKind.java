package org.bowline.kubernetes.client.api;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Selects the objects of one kind that are cached.
 *
 * @param labels the label selector; empty for all objects
 * @param expendable selects the objects that may be dropped if there are too many of them
 */
record CachedKind<T extends HasMetadata>(Class<T> type, String labels, Predicate<T> expendable) {
    static final CachedKind<Secret> SECRETS =
            new CachedKind<>(Secret.class, "owner in (helm,bowline)", secret -> false);
    static final CachedKind<Pod> PODS = new CachedKind<>(Pod.class, "", CachedKind::isExpendable);

    private static final Set<String> REPLACING_OWNERS = Set.of("Job", "ReplicaSet");

    static <T extends HasMetadata> CachedKind<T> all(Class<T> type) {
        return new CachedKind<>(type, "", object -> false);
    }

    /** A failed pod that nothing replaces is an outage, and even a finished pod prevents the restore of its claim. */
    private static boolean isExpendable(Pod pod) {
        String phase = pod.getStatus().getPhase();
        boolean replaced = pod.getMetadata().getOwnerReferences().stream()
                .anyMatch(owner -> REPLACING_OWNERS.contains(owner.getKind()));
        boolean finished = "Succeeded".equals(phase) || ("Failed".equals(phase) && replaced);
        return finished && ClaimRefs.mountedBy(pod).isEmpty();
    }

    /** Returns an informer that has not been started, and never resynchronises. */
    SharedIndexInformer<T> informer(KubernetesClient client) {
        return client.resources(type)
                .inAnyNamespace()
                .withLabelSelector(labels)
                .withLimit(ApiCalls.PAGE_SIZE)
                .runnableInformer(0);
    }
}
