package org.bowline.applications.state;

import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import org.bowline.kubernetes.client.api.ApiCalls;
import org.bowline.kubernetes.client.api.ClusterState;

/**
 * The Secrets {@code bowline-KIND-ID} in {@code kube-system}. They are encrypted in etcd and readable on every
 * control-plane node, but never reach a worker. Calls with a client block on the API server.
 */
public record PrivateSecrets(String kind) {
    private static final String NAMESPACE = "kube-system";

    public Optional<byte[]> read(KubernetesClient api, String id) throws IOException {
        return ApiCalls.get(() -> Optional.ofNullable(api.secrets()
                        .inNamespace(NAMESPACE)
                        .withName(prefix() + id)
                        .get()))
                .map(secret -> secret.getData().get(kind))
                .map(Base64.getDecoder()::decode);
    }

    /** Creates or replaces a Secret. */
    public void write(KubernetesClient api, String id, byte[] data) throws IOException {
        Secret secret = new SecretBuilder()
                .withNewMetadata()
                .withNamespace(NAMESPACE)
                .withName(prefix() + id)
                .addToLabels("owner", "bowline") // puts its metadata in the cache
                .endMetadata()
                .addToData(kind, Base64.getEncoder().encodeToString(data))
                .build();
        ApiCalls.run(() -> api.resource(secret).forceConflicts().serverSideApply());
    }

    /** Returns the ids. */
    public List<String> list(ClusterState cluster) {
        return cluster.secrets().in(NAMESPACE).stream()
                .map(secret -> secret.getMetadata().getName())
                .filter(name -> name.startsWith(prefix()))
                .map(name -> name.substring(prefix().length()))
                .toList();
    }

    public void delete(KubernetesClient api, String id) throws IOException {
        ApiCalls.run(() ->
                api.secrets().inNamespace(NAMESPACE).withName(prefix() + id).delete());
    }

    private String prefix() {
        return "bowline-" + kind + "-";
    }
}
