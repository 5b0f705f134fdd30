package org.bowline.applications.helm;

import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.util.List;
import org.bowline.kubernetes.client.api.ApiCalls;

/** Lists Secrets without downloading their data, which can be 1 MiB each. */
public final class SecretMetadata {
    private SecretMetadata() {}

    /** Returns the Secrets that match a label selector, with only their metadata. Blocks on the API server. */
    public static List<Secret> list(KubernetesClient api, String namespace, String selector) throws IOException {
        // The client requests only the metadata if the list spans all namespaces.
        return ApiCalls.get(() -> api.secrets()
                .inAnyNamespace()
                .withField("metadata.namespace", namespace)
                .withLabelSelector(selector)
                .list()
                .getItems());
    }
}
