package org.bowline.applications.helm;

import io.fabric8.kubernetes.api.model.ListOptions;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretList;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.bowline.kubernetes.client.api.ApiCalls;

/** Lists Secrets without holding their data, which can be 1 MiB each. */
public final class SecretMetadata {
    private static final long PAGE = 4; // Secrets

    private SecretMetadata() {}

    /** Returns the Secrets that match a label selector, with only their metadata. Blocks on the API server. */
    public static List<Secret> list(KubernetesClient api, String namespace, String selector) throws IOException {
        List<Secret> found = new ArrayList<>();
        ListOptions options = new ListOptions();
        options.setLimit(PAGE);
        do {
            SecretList page = ApiCalls.get(() -> api.secrets()
                    .inNamespace(namespace)
                    .withLabelSelector(selector)
                    .list(options));
            for (Secret secret : page.getItems()) {
                secret.setData(Map.of());
                found.add(secret);
            }
            options.setContinue(Objects.requireNonNullElse(page.getMetadata().getContinue(), ""));
        } while (!options.getContinue().isEmpty());
        return found;
    }
}
