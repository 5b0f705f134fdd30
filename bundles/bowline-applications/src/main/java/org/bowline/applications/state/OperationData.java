package org.bowline.applications.state;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.bowline.api.MemoryBudget;
import org.bowline.api.content.Digest;
import org.bowline.applications.helm.Helm;
import org.bowline.applications.helm.Rendered;
import org.bowline.applications.values.Values;
import org.bowline.base.json.Json;
import org.bowline.kubernetes.client.api.ApiCalls;
import org.bowline.kubernetes.client.api.ClusterState;

/**
 * The confidential part of an operation. It is stored in a Kubernetes Secret, which is encrypted in etcd and readable
 * on every control-plane node, but never reaches a worker. The data of an application's last operation is kept, so that
 * a new installation gets the passwords that belong to the volumes that were kept.
 *
 * @param values the values to apply, or those of the revision that is restored or uninstalled
 * @param secrets JSON pointers to the secret values
 * @param digests see {@link Helm.Input#digests}
 * @param claims see {@link Rendered.Resource#claims}
 * @param log the last output of the containers that made the operation fail
 */
public record OperationData(
        ObjectNode values,
        Set<String> secrets,
        Map<String, Digest> digests,
        Map<String, String> claims,
        List<String> log) {
    private static final String NAMESPACE = "kube-system";
    private static final String KEY = "operation";
    private static final String PREFIX = "bowline-operation-";

    public static OperationData of(Values values, Map<String, Digest> digests, Map<String, String> claims) {
        return new OperationData(values.unmasked(), values.secrets().keySet(), digests, claims, List.of());
    }

    public Values toValues() {
        return new Values(values, secrets);
    }

    public OperationData withLog(List<String> lines) {
        return new OperationData(values, secrets, digests, claims, lines);
    }

    public static Optional<OperationData> read(KubernetesClient api, String operation) throws IOException {
        Optional<String> encoded = ApiCalls.get(() -> Optional.ofNullable(api.secrets()
                        .inNamespace(NAMESPACE)
                        .withName(PREFIX + operation)
                        .get()))
                .map(secret -> secret.getData().get(KEY));
        if (encoded.isEmpty()) {
            return Optional.empty();
        }
        try (MemoryBudget budget = MemoryBudget.open("The data of the operation " + operation)) {
            return Optional.of(Json.read(Base64.getDecoder().decode(encoded.get()), OperationData.class, budget));
        }
    }

    /** Creates or replaces the Secret. */
    public void write(KubernetesClient api, String operation) throws IOException {
        Secret secret = new SecretBuilder()
                .withNewMetadata()
                .withNamespace(NAMESPACE)
                .withName(PREFIX + operation)
                .addToLabels("owner", "bowline") // puts its metadata in the cache
                .endMetadata()
                .addToData(KEY, Base64.getEncoder().encodeToString(Json.bytes(this)))
                .build();
        ApiCalls.run(() -> api.resource(secret).forceConflicts().serverSideApply());
    }

    /** Returns the ids of the operations that have data. */
    public static List<String> list(ClusterState cluster) {
        return cluster.secrets().in(NAMESPACE).stream()
                .map(secret -> secret.getMetadata().getName())
                .filter(name -> name.startsWith(PREFIX))
                .map(name -> name.substring(PREFIX.length()))
                .toList();
    }

    public static void delete(KubernetesClient api, String operation) throws IOException {
        ApiCalls.run(() -> api.secrets()
                .inNamespace(NAMESPACE)
                .withName(PREFIX + operation)
                .delete());
    }

    @Override
    public String toString() {
        return "OperationData[confidential]";
    }
}
