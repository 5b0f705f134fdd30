package org.bowline.applications.helm;

import io.fabric8.kubernetes.api.model.Namespace;
import io.fabric8.kubernetes.api.model.NamespaceBuilder;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import org.bowline.applications.model.ReleaseName;
import org.bowline.kubernetes.client.api.ApiCalls;
import org.bowline.kubernetes.client.api.HelmAnnotations;
import tools.jackson.databind.JsonNode;

/**
 * A Secret with passwords in a release's namespace. A chart that generates passwords usually keeps them with a
 * {@code lookup} of this Secret, so it must exist before Helm runs. Calls with a client block on the API server.
 *
 * @param data in base64
 * @param passwords the decoded entries whose keys suggest a password
 */
public record ChartSecret(String name, String type, Map<String, String> data, Set<String> passwords) {
    static ChartSecret of(JsonNode object, Set<String> passwords) {
        Map<String, String> data = new HashMap<>();
        object.path("data").forEachEntry((key, value) -> data.put(key, value.asString("")));
        object.path("stringData")
                .forEachEntry((key, value) -> data.put(
                        key,
                        Base64.getEncoder().encodeToString(value.asString("").getBytes(StandardCharsets.UTF_8))));
        return new ChartSecret(
                object.at("/metadata/name").asString(""), object.path("type").asString("Opaque"), data, passwords);
    }

    /** Returns the number of characters in the keys and the encoded data. */
    int length() {
        return data.entrySet().stream()
                .mapToInt(entry -> entry.getKey().length() + entry.getValue().length())
                .sum();
    }

    public boolean exists(KubernetesClient api, ReleaseName release) throws IOException {
        return ApiCalls.get(() ->
                api.secrets().inNamespace(release.namespace()).withName(name).get() != null);
    }

    /** Creates the Secret as Helm would, so that the release adopts it. An existing Secret is not changed. */
    public void restore(KubernetesClient api, ReleaseName release) throws IOException {
        if (exists(api, release)) {
            return;
        }
        Namespace namespace = new NamespaceBuilder()
                .withNewMetadata()
                .withName(release.namespace())
                .endMetadata()
                .build();
        Secret secret = new SecretBuilder()
                .withNewMetadata()
                .withNamespace(release.namespace())
                .withName(name)
                .addToLabels(Ownership.MANAGER, "Helm")
                .addToAnnotations(HelmAnnotations.RELEASE_NAME, release.name())
                .addToAnnotations(HelmAnnotations.RELEASE_NAMESPACE, release.namespace())
                .endMetadata()
                .withType(type)
                .addToData(data)
                .build();
        ApiCalls.run(() ->
                api.resource(namespace).fieldManager("bowline-applications").serverSideApply());
        ApiCalls.run(() -> api.resource(secret).fieldManager("helm").serverSideApply());
    }

    @Override
    public String toString() {
        return "ChartSecret[" + name + "]";
    }
}
