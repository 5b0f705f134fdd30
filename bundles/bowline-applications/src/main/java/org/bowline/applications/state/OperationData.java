package org.bowline.applications.state;

import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.bowline.api.MemoryBudget;
import org.bowline.api.content.Digest;
import org.bowline.applications.helm.ChartSecret;
import org.bowline.applications.helm.Helm;
import org.bowline.applications.helm.Rendered;
import org.bowline.applications.privilege.Allowance;
import org.bowline.applications.values.Values;
import org.bowline.base.application.ObjectKey;
import org.bowline.base.json.Json;
import org.bowline.kubernetes.client.api.ClusterState;
import tools.jackson.databind.node.ObjectNode;

/**
 * The confidential part of an operation, stored in {@link PrivateSecrets}. The data of an application's last operation
 * is kept, so that a failed installation can be repeated with the same values. So is that of its last failures, for
 * their logs.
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
        Preparation preparation,
        List<String> log) {
    private static final PrivateSecrets SECRETS = new PrivateSecrets("operation");

    /**
     * What is done before Helm runs.
     *
     * @param secrets the Secrets to create
     * @param hooks the Jobs and Pods that Helm will create, and that must therefore not exist
     * @param definitions the objects in the chart's {@code crds} directories to apply
     */
    public record Preparation(
            List<ChartSecret> secrets, List<ObjectKey> hooks, List<ObjectKey> definitions, Allowance allowance) {
        static final Preparation NONE = new Preparation(List.of(), List.of(), List.of(), Allowance.NONE);
    }

    public static OperationData of(Values values, Map<String, Digest> digests, Map<String, String> claims) {
        return new OperationData(
                values.unmasked(), values.secrets().keySet(), digests, claims, Preparation.NONE, List.of());
    }

    public Values toValues() {
        return new Values(values, secrets);
    }

    public OperationData withLog(List<String> lines) {
        return new OperationData(values, secrets, digests, claims, preparation, lines);
    }

    public OperationData withPreparation(Preparation next) {
        return new OperationData(values, secrets, digests, claims, next, log);
    }

    public static Optional<OperationData> read(KubernetesClient api, String operation) throws IOException {
        Optional<byte[]> json = SECRETS.read(api, operation);
        if (json.isEmpty()) {
            return Optional.empty();
        }
        try (MemoryBudget budget = MemoryBudget.open("The data of the operation " + operation)) {
            return Optional.of(Json.read(json.get(), OperationData.class, budget));
        }
    }

    /** Creates or replaces the Secret. */
    public void write(KubernetesClient api, String operation) throws IOException {
        SECRETS.write(api, operation, Json.bytes(this));
    }

    /** Returns the ids of the operations that have data. */
    public static List<String> list(ClusterState cluster) {
        return SECRETS.list(cluster);
    }

    public static void delete(KubernetesClient api, String operation) throws IOException {
        SECRETS.delete(api, operation);
    }

    @Override
    public String toString() {
        return "OperationData[confidential]";
    }
}
