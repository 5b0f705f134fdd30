package org.bowline.volumes.control;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.ResourceQuota;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.readiness.Readiness;
import java.io.IOException;
import java.math.BigDecimal;
import java.net.HttpURLConnection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.bowline.api.RefusedException;
import org.bowline.kubernetes.client.api.ApiCalls;
import org.bowline.volumes.state.Job;
import org.bowline.volumes.state.SnapshotRefusals;

/** Checks that Kubernetes will accept the claims and pods again that a job deletes. Calls block on the API server. */
record AdmissionCheck(KubernetesClient api, String namespace) {
    private static final Set<Integer> REJECTIONS = Set.of(400, 403, 404, 422);
    private static final Pattern QUOTA_ERROR = Pattern.compile("is forbidden: (exceeded|status unknown for) quota");
    private static final Pattern POD_RESOURCE =
            Pattern.compile("(count/)?pods|cpu|memory|(requests|limits)\\.(?!storage$).+");

    /** @throws RefusedException {@link SnapshotRefusals#REJECTED} */
    void check(List<Job.Item> items, ClaimUsers users) throws IOException {
        List<String> names = items.stream().map(item -> item.to().claim()).toList();
        List<Pod> pods =
                users.controlled(names).stream().filter(Readiness::isPodReady).toList(); // the others are down already

        List<PersistentVolumeClaim> claims = items.stream()
                .filter(item -> item.manifest() != null)
                .map(item ->
                        api.getKubernetesSerialization().convertValue(item.manifest(), PersistentVolumeClaim.class))
                .toList();
        for (PersistentVolumeClaim claim : claims) {
            dryRun(claim);
        }
        for (Pod pod : pods) {
            dryRun(successor(pod));
        }
        for (ResourceQuota quota :
                ApiCalls.list(api.resourceQuotas().inNamespace(namespace), AdmissionCheck::isUnscoped)) {
            requireWithin(quota, claimUsage(claims));
            if (!pods.isEmpty()) {
                requireWithin(quota, podUsage(quota));
            }
        }
    }

    /** Returns whether the API server works, and has not admitted an object. */
    static boolean isRejection(IOException error) {
        return REJECTIONS.contains(ApiCalls.status(error))
                || String.valueOf(error.getMessage()).contains("failed calling webhook");
    }

    /**
     * The server checks quotas after all other policies, and the name last. Neither result counts, because the old
     * object still has the name and its share of the quota.
     */
    private void dryRun(HasMetadata object) throws IOException {
        String path = "/api/v1/namespaces/" + namespace + "/" + object.getPlural() + "?dryRun=All";
        try {
            ApiCalls.run(() -> api.raw(path, "POST", object));
        } catch (IOException e) {
            String message = String.valueOf(e.getMessage());
            if (ApiCalls.status(e) != HttpURLConnection.HTTP_CONFLICT
                    && !QUOTA_ERROR.matcher(message).find()) {
                String detail = "The %s %s/%s could not be created: %s"
                        .formatted(
                                object.getKind(),
                                namespace,
                                object.getMetadata().getName(),
                                message);
                throw isRejection(e) ? new RefusedException(SnapshotRefusals.REJECTED, detail, e) : e;
            }
        }
    }

    private static Pod successor(Pod pod) {
        Pod copy = pod.edit().build();
        copy.getMetadata().setResourceVersion(null);
        copy.getMetadata().setManagedFields(List.of());
        copy.getSpec().setNodeName(null);
        copy.getSpec().setEphemeralContainers(List.of());
        return copy;
    }

    private static boolean isUnscoped(ResourceQuota quota) {
        return quota.getSpec().getScopes().isEmpty() && quota.getSpec().getScopeSelector() == null;
    }

    /** Returns what the namespace will use of those resources that the created claims need. */
    private Map<String, BigDecimal> claimUsage(List<PersistentVolumeClaim> created) throws IOException {
        Map<String, BigDecimal> total = new HashMap<>();
        for (PersistentVolumeClaim claim : created) {
            usage(claim).forEach((resource, amount) -> total.merge(resource, amount, BigDecimal::add));
        }
        List<String> names =
                created.stream().map(claim -> claim.getMetadata().getName()).toList();
        for (PersistentVolumeClaim other : ApiCalls.list(
                api.persistentVolumeClaims().inNamespace(namespace),
                claim -> !names.contains(claim.getMetadata().getName()))) {
            usage(other).forEach((resource, amount) -> total.computeIfPresent(resource, (key, sum) -> sum.add(amount)));
        }
        return total;
    }

    private static Map<String, BigDecimal> usage(PersistentVolumeClaim claim) {
        BigDecimal bytes = claim.getSpec()
                .getResources()
                .getRequests()
                .getOrDefault("storage", new Quantity("0"))
                .getNumericalAmount();
        Map<String, BigDecimal> usage = new HashMap<>(Map.of("count/persistentvolumeclaims", BigDecimal.ONE));
        for (String prefix : List.of("", claim.getSpec().getStorageClassName() + ".storageclass.storage.k8s.io/")) {
            usage.put(prefix + "persistentvolumeclaims", BigDecimal.ONE);
            usage.put(prefix + "requests.storage", bytes);
        }
        return usage;
    }

    private static Map<String, BigDecimal> podUsage(ResourceQuota quota) {
        Map<String, BigDecimal> used = new HashMap<>();
        quota.getStatus().getUsed().forEach((resource, amount) -> used.put(resource, amount.getNumericalAmount()));
        used.keySet().removeIf(POD_RESOURCE.asMatchPredicate().negate());
        return used;
    }

    private void requireWithin(ResourceQuota quota, Map<String, BigDecimal> usage) throws RefusedException {
        for (Map.Entry<String, Quantity> limit : quota.getSpec().getHard().entrySet()) {
            BigDecimal needed = usage.getOrDefault(limit.getKey(), BigDecimal.ZERO);
            if (needed.compareTo(limit.getValue().getNumericalAmount()) > 0) {
                throw new RefusedException(
                        SnapshotRefusals.REJECTED,
                        "The quota %s limits %s to %s, but the namespace %s needs %s"
                                .formatted(
                                        quota.getMetadata().getName(),
                                        limit.getKey(),
                                        limit.getValue(),
                                        namespace,
                                        needed.stripTrailingZeros().toPlainString()));
            }
        }
    }
}
