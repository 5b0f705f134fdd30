package org.bowline.driver.kubernetes;

import io.fabric8.kubernetes.api.model.rbac.ClusterRoleBinding;
import io.fabric8.kubernetes.api.model.rbac.ClusterRoleBindingBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.util.List;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.kubernetes.client.api.ApiCalls;

/** The ClusterRoleBindings that give kubeconfigs their access. Thread-safe; calls block on the API server. */
record KubeconfigBindings(KubernetesClient api) {
    private static final String USER_PREFIX = "bowline:kubeconfig:";
    private static final String ID = "bowline.io/kubeconfig";
    private static final String NAME = "bowline.io/name";
    private static final String OWNER = "bowline.io/owner";

    List<Kubernetes.Kubeconfig> list() throws IOException {
        List<ClusterRoleBinding> bindings =
                ApiCalls.list(api.rbac().clusterRoleBindings().withLabel(ID), binding -> true);
        return bindings.stream()
                .map(ClusterRoleBinding::getMetadata)
                .map(metadata -> new Kubernetes.Kubeconfig(
                        metadata.getLabels().getOrDefault(ID, ""),
                        metadata.getAnnotations().getOrDefault(NAME, ""),
                        metadata.getAnnotations().getOrDefault(OWNER, ""),
                        metadata.getCreationTimestamp()))
                .toList();
    }

    /** Gives a new Kubernetes user the role cluster-admin, and returns that user's name. */
    String grant(String id, String name, String owner) throws IOException {
        String user = USER_PREFIX + id;
        ClusterRoleBinding binding = new ClusterRoleBindingBuilder()
                .withNewMetadata()
                .withName(user)
                .addToLabels(ID, id)
                .addToAnnotations(NAME, name)
                .addToAnnotations(OWNER, owner)
                .endMetadata()
                .withNewRoleRef("rbac.authorization.k8s.io", "ClusterRole", "cluster-admin")
                .addNewSubject()
                .withKind("User")
                .withName(user)
                .endSubject()
                .build();
        ApiCalls.run(() -> api.resource(binding).create());
        return user;
    }

    /** Deletes a kubeconfig's binding, or refuses with {@code NOT_FOUND}. */
    void revoke(String id) throws IOException {
        if (list().stream().noneMatch(kubeconfig -> kubeconfig.id().equals(id))) {
            throw new RefusedException(Refusal.NOT_FOUND, "No kubeconfig has the id " + id);
        }
        ApiCalls.run(() ->
                api.rbac().clusterRoleBindings().withName(USER_PREFIX + id).delete());
    }
}
