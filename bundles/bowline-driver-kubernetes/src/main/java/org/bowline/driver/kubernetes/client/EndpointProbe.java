package org.bowline.driver.kubernetes.client;

import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSlice;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.bowline.kubernetes.client.api.ApiCalls;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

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

    private static final Logger LOG = LoggerFactory.getLogger(EndpointProbe.class);
    private static final String NAMESPACE = "kube-system";
    private static final String LABEL = "bowline.io/probe";
    private static final Duration TIMEOUT = Duration.ofSeconds(3); // the controller usually needs milliseconds

    /** The statuses of an admission policy or a webhook that denies a change or is down, and of a missing Service. */
    private static final Set<Integer> REJECTIONS = Set.of(400, 403, 404, 422, 500);

    private volatile String lastRejection = "";

    /**
     * Returns false if the controller does not respond. A probe that the API server rejects passes, because a broken
     * webhook must not prevent the removal of a node.
     *
     * <p>Blocks for up to 3 s, and on the API server. Thread-safe, but one of two concurrent probes may return false.
     */
    public boolean passes(KubernetesClient api) throws IOException {
        String value = UUID.randomUUID().toString();
        return !label(api, value) || isCopied(api, value);
    }

    /** Returns whether the API server has accepted the label. */
    private boolean label(KubernetesClient api, String value) throws IOException {
        String patch = "{\"metadata\":{\"labels\":{\"%s\":\"%s\"}}}".formatted(LABEL, value);
        try {
            ApiCalls.run(() -> api.services()
                    .inNamespace(NAMESPACE)
                    .withName("kube-dns")
                    .patch(PatchContext.of(PatchType.JSON_MERGE), patch));
            return true;
        } catch (IOException e) {
            if (!REJECTIONS.contains(ApiCalls.status(e))) {
                throw e;
            }
            String rejection = String.valueOf(e.getMessage());
            if (!rejection.equals(lastRejection)) {
                lastRejection = rejection;
                LOG.warn(
                        "Draining without a check of kube-controller-manager, because the Service kube-dns cannot be labelled: {}",
                        rejection);
            }
            return false;
        }
    }

    private static boolean isCopied(KubernetesClient api, String value) throws IOException {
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
