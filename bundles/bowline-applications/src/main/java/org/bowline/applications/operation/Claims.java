package org.bowline.applications.operation;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import org.bowline.api.RefusedException;
import org.bowline.applications.helm.Helm;
import org.bowline.applications.helm.HelmException;
import org.bowline.applications.helm.Rendered;
import org.bowline.applications.state.Application;
import org.bowline.applications.state.Request;
import org.bowline.base.json.Json;
import org.bowline.driver.kubernetes.api.KubernetesAccess;
import org.bowline.driver.kubernetes.api.KubernetesAccess.Volume;

/** Keeps an application's data while Helm deletes and creates its claims. Calls block on the API server. */
record Claims(KubernetesAccess kubernetes, Application application) {
    private static final String VOLUMES = "/api/v1/persistentvolumes";
    private static final Duration RELEASE_POLL = Duration.ofMillis(500);

    /** Prevents a storage class other than Bowline's from deleting a volume together with its claim. */
    void retain() throws IOException {
        for (JsonNode volume : volumes(application.claims())) {
            if (!volume.at("/spec/persistentVolumeReclaimPolicy").asText().equals("Retain")) {
                kubernetes
                        .client()
                        .patch(path(volume), Map.of("spec", Map.of("persistentVolumeReclaimPolicy", "Retain")));
            }
        }
    }

    /**
     * Reserves the newest volume of each deleted claim for the next claim with that name. Otherwise, the application
     * would start with an empty volume.
     *
     * @param sizes the claims that are about to be created; see {@link Rendered.Resource#claims}
     */
    void rebind(Map<String, String> sizes) throws IOException {
        Map<String, List<JsonNode>> byClaim =
                volumes(sizes.keySet()).stream().collect(Collectors.groupingBy(Claims::claim));
        for (Map.Entry<String, List<JsonNode>> claim : byClaim.entrySet()) {
            if (claim.getValue().stream()
                    .allMatch(volume -> volume.at("/status/phase").asText().equals("Released"))) {
                JsonNode volume = Collections.max(
                        claim.getValue(),
                        Comparator.comparing(
                                one -> one.at("/metadata/creationTimestamp").asText()));
                ObjectNode patch = Json.MAPPER.createObjectNode();
                patch.withObject("/spec/claimRef").putNull("uid").putNull("resourceVersion");
                if (volume.path("spec")
                        .has("local")) { // its capacity is nominal, but a smaller volume would not be bound
                    patch.withObject("/spec/capacity")
                            .put(
                                    "storage",
                                    sizes.get(Rendered.match(sizes.keySet(), claim.getKey())
                                            .orElseThrow()));
                }
                kubernetes.client().patch(path(volume), patch);
            }
        }
    }

    /**
     * Deletes the claims of the volumes that the user named, and erases each volume once Kubernetes has released it.
     */
    void erase(Request request, Helm.Watcher watcher) throws IOException {
        long deadline =
                System.nanoTime() + Duration.ofSeconds(request.timeoutSeconds()).toNanos();
        for (Volume volume : kubernetes.volumes()) {
            if (request.erase().contains(volume.name())) {
                kubernetes
                        .client()
                        .delete("/api/v1/namespaces/" + volume.claim().replace("/", "/persistentvolumeclaims/"));
                while (kubernetes
                                .client()
                                .get(VOLUMES + "/" + volume.name())
                                .at("/status/phase")
                                .asText()
                                .equals("Bound")
                        && System.nanoTime() - deadline < 0
                        && !Thread.currentThread().isInterrupted()) {
                    watcher.check();
                    LockSupport.parkNanos(RELEASE_POLL.toNanos());
                }
                try {
                    kubernetes.eraseVolume(volume, request.actor());
                } catch (RefusedException e) {
                    throw new HelmException("The volume " + volume.claimName() + " was not erased: " + e.detail());
                }
            }
        }
    }

    private List<JsonNode> volumes(Set<String> claims) throws IOException {
        List<JsonNode> found = new ArrayList<>();
        kubernetes
                .client()
                .forEach(
                        VOLUMES, volume -> Rendered.match(claims, claim(volume)).ifPresent(match -> found.add(volume)));
        return found;
    }

    private static String claim(JsonNode volume) {
        return volume.at("/spec/claimRef/namespace").asText() + "/"
                + volume.at("/spec/claimRef/name").asText();
    }

    private static String path(JsonNode volume) {
        return VOLUMES + "/" + volume.at("/metadata/name").asText();
    }
}
