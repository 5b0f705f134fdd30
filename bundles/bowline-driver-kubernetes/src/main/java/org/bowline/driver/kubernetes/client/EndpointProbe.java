package org.bowline.driver.kubernetes.client;

import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSlice;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.bowline.kubernetes.client.api.ApiCalls;

/**
 * Checks that Kubernetes would remove an evicted pod from its Services. Otherwise the pod stops while it still receives
 * requests.
 *
 * <p>After a restart of the leading controller manager, all instances are healthy, but none acts for about 20 s. Its
 * lease does not show that: a single instance has none, and a new leader starts its controllers only after it has the
 * lease. So the probe changes a label of the DNS Service, which the EndpointSlice controller copies to the slices.
 */
public final class EndpointProbe {
    /** What an operation waits for after a failed probe, for users. */
    public static final String WAITS_FOR = "a working kube-controller-manager";

    private static final String NAMESPACE = "kube-system";
    private static final String LABEL = "bowline.io/probe";
    private static final Duration TIMEOUT = Duration.ofSeconds(3); // the controller usually needs milliseconds

    private EndpointProbe() {}

    /**
     * Returns whether the controller responds. Blocks for up to 3 s, and on the API server. Thread-safe, but one of two
     * concurrent probes may return false.
     */
    public static boolean passes(KubernetesClient api) throws IOException {
        String value = UUID.randomUUID().toString();
        String patch = "{\"metadata\":{\"labels\":{\"%s\":\"%s\"}}}".formatted(LABEL, value);
        ApiCalls.run(() -> api.services()
                .inNamespace(NAMESPACE)
                .withName("kube-dns")
                .patch(PatchContext.of(PatchType.JSON_MERGE), patch));
        CompletableFuture<List<EndpointSlice>> copied = ApiCalls.get(() -> api.discovery()
                .v1()
                .endpointSlices()
                .inNamespace(NAMESPACE)
                .withLabel(LABEL, value)
                .informOnCondition(slices -> !slices.isEmpty()));
        try {
            copied.get(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
            return true;
        } catch (TimeoutException e) {
            return false;
        } catch (ExecutionException e) {
            throw new IOException("The EndpointSlices of the Service kube-system/kube-dns cannot be read", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted while waiting for " + WAITS_FOR);
        } finally {
            copied.cancel(true); // stops the watch
        }
    }
}
