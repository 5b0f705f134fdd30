package org.bowline.kubernetes.client.api;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodStatus;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Selects the objects of one kind that are cached.
 *
 * @param labels the label selector; empty for all objects
 * @param expendable selects the objects that may be dropped if there are too many of them
 * @param remainder returns what must be kept of a dropped object, if anything
 */
record CachedKind<T extends HasMetadata>(
        Class<T> type, String labels, Predicate<T> expendable, Function<T, Optional<T>> remainder) {
    static final CachedKind<Secret> SECRETS = labelled(Secret.class, "owner in (helm,bowline)");
    static final CachedKind<Pod> PODS =
            new CachedKind<>(Pod.class, "", CachedKind::isExpendable, CachedKind::remainderOf);

    private static final Set<String> REPLACING_OWNERS = Set.of("Job", "ReplicaSet");

    static <T extends HasMetadata> CachedKind<T> all(Class<T> type) {
        return labelled(type, "");
    }

    private static <T extends HasMetadata> CachedKind<T> labelled(Class<T> type, String labels) {
        return new CachedKind<>(type, labels, object -> false, Optional::of);
    }

    /** A failed pod that nothing replaces is an outage. */
    private static boolean isExpendable(Pod pod) {
        String phase = pod.getStatus().getPhase();
        boolean replaced = pod.getMetadata().getOwnerReferences().stream()
                .anyMatch(owner -> REPLACING_OWNERS.contains(owner.getKind()));
        return "Succeeded".equals(phase) || ("Failed".equals(phase) && replaced);
    }

    /** Even a finished pod prevents the restore of its claim. Its status goes, because a kubelet decides its size. */
    private static Optional<Pod> remainderOf(Pod pod) {
        if (ClaimRefs.mountedBy(pod).isEmpty()) {
            return Optional.empty();
        }
        PodStatus status = new PodStatus();
        status.setPhase(pod.getStatus().getPhase());
        return Optional.of(new Pod(pod.getApiVersion(), pod.getKind(), pod.getMetadata(), pod.getSpec(), status));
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
