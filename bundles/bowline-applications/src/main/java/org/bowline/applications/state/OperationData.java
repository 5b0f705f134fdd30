package org.bowline.applications.state;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.bowline.api.content.Digest;
import org.bowline.applications.helm.Helm;
import org.bowline.applications.helm.Rendered;
import org.bowline.applications.values.Values;
import org.bowline.base.json.Json;
import org.bowline.driver.kubernetes.api.KubernetesClient;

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
    private static final String SECRETS = "/api/v1/namespaces/kube-system/secrets";
    private static final String PREFIX = "bowline-operation-";
    private static final String LABEL = "bowline.io/operation";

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
        JsonNode data = api.get(SECRETS + "/" + PREFIX + operation).at("/data/operation");
        return data.isTextual() ? Optional.of(Json.read(data.binaryValue(), OperationData.class)) : Optional.empty();
    }

    /** Creates or replaces the Secret. */
    public void write(KubernetesClient api, String operation) throws IOException {
        Map<String, Object> secret = Map.of(
                "metadata", Map.of("name", PREFIX + operation, "labels", Map.of(LABEL, operation)),
                "data", Map.of("operation", Json.bytes(this)));
        if (api.post(SECRETS, secret).isMissingNode()) {
            api.patch(SECRETS + "/" + PREFIX + operation, secret);
        }
    }

    /** Returns the ids of the operations that have data. */
    public static List<String> list(KubernetesClient api) throws IOException {
        List<String> ids = new ArrayList<>();
        api.forEachMetadata(
                SECRETS + "?labelSelector=" + LABEL,
                secret -> ids.add(secret.at("/metadata/labels").path(LABEL).asText()));
        return ids;
    }

    public static void delete(KubernetesClient api, String operation) throws IOException {
        api.delete(SECRETS + "/" + PREFIX + operation);
    }

    @Override
    public String toString() {
        return "OperationData[confidential]";
    }
}
