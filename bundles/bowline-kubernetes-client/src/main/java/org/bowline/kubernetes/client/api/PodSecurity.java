package org.bowline.kubernetes.client.api;

import io.fabric8.kubernetes.api.model.Namespace;
import io.fabric8.kubernetes.api.model.NamespaceBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.http.HttpRequest;
import io.fabric8.kubernetes.client.http.HttpResponse;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * Sets the Pod Security levels of namespaces, and asks the API server what violates them. Thread-safe; calls block on
 * it.
 */
public record PodSecurity(KubernetesClient api) {
    /** The label with a namespace's level. */
    public static final String ENFORCE = "pod-security.kubernetes.io/enforce";

    public static final String BASELINE = "baseline";
    public static final String PRIVILEGED = "privileged";

    /** Returns the level in a namespace's label. */
    public static Optional<String> level(Namespace namespace) {
        return Optional.ofNullable(namespace.getMetadata().getLabels().get(ENFORCE));
    }

    /** Returns whether a namespace enforces at least the level baseline. */
    public static boolean isConfined(Namespace namespace) {
        return level(namespace).filter(level -> !level.equals(PRIVILEGED)).isPresent();
    }

    /** Returns whether a namespace belongs to Kubernetes and Bowline, whose own pods need privileges. */
    public static boolean isSystem(String namespace) {
        return namespace.startsWith("kube-");
    }

    /**
     * Returns whether Bowline's admission policy denies a priority class in {@linkplain #isConfined confined}
     * namespaces.
     */
    public static boolean isSystemPriority(String priorityClass) {
        return priorityClass.startsWith("system-");
    }

    /** Sets the level of a namespace, which is created if it is missing. Running pods are not affected. */
    public void enforce(String namespace, String level) throws IOException {
        apply(namespace, level, "");
    }

    /** Returns warnings about the pods of a namespace that could not be recreated if it enforced baseline. */
    public List<String> podsAboveBaseline(String namespace) throws IOException {
        List<String> warnings = new ArrayList<>(apply(namespace, BASELINE, "&dryRun=All"));
        ApiCalls.forEach(api.pods().inNamespace(namespace), pod -> {
            if (isSystemPriority(Objects.requireNonNullElse(pod.getSpec().getPriorityClassName(), ""))) {
                warnings.add(pod.getMetadata().getName() + " has a system priority class");
            }
        });
        return warnings;
    }

    /** fabric8's typed requests do not return the warnings. */
    private List<String> apply(String name, String level, String options) throws IOException {
        Namespace namespace = new NamespaceBuilder()
                .withNewMetadata()
                .withName(name)
                .addToLabels(ENFORCE, level)
                .endMetadata()
                .build();
        HttpRequest request = api.getHttpClient()
                .newHttpRequestBuilder()
                .uri(api.getMasterUrl() + "api/v1/namespaces/" + name + "?fieldManager=bowline-pod-security&force=true"
                        + options)
                .timeout(api.getConfiguration().getRequestTimeout(), TimeUnit.MILLISECONDS)
                .patch(
                        "application/apply-patch+yaml",
                        api.getKubernetesSerialization().asJson(namespace))
                .build();
        HttpResponse<byte[]> response = ApiCalls.send(api, request);
        if (!response.isSuccessful()) {
            throw new IOException(
                    "Cannot set the Pod Security level of the namespace %s: the API server responds with status %d"
                            .formatted(name, response.code()));
        }
        return ApiCalls.warnings(response);
    }
}
