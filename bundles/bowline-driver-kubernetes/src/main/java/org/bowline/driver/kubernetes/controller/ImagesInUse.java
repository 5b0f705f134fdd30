package org.bowline.driver.kubernetes.controller;

import java.io.IOException;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.bowline.api.Actor;
import org.bowline.api.cluster.Cluster;
import org.bowline.api.content.ContentUser;
import org.bowline.api.content.Digest;
import org.bowline.api.content.Images;
import org.bowline.api.group.Commit;
import org.bowline.api.group.Entry;
import org.bowline.api.group.Group;
import org.bowline.api.group.Slice;
import org.bowline.driver.kubernetes.client.JsonClient;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/**
 * Protects the images that pods use from being removed. Nodes pull their images again after each boot, so removing one
 * would break a running application at the next power cut. Thread-safe.
 */
@Component(service = {ImagesInUse.class, ContentUser.class})
public final class ImagesInUse implements ContentUser {
    private static final String KEY = "current";

    private final Group group;
    private final Images images;
    private final Slice<Usage> slice;

    /** @param namespaces a namespace that uses each image, by digest */
    private record Usage(String cluster, Map<String, String> namespaces) {}

    @Activate
    public ImagesInUse(@Reference Group group, @Reference Images images) {
        this.group = group;
        this.images = images;
        slice = group.slice("kubernetes-images", Usage.class);
    }

    /** Reads all pods, and commits their images if they have changed. */
    public void update(String cluster, JsonClient api) throws IOException {
        Map<String, String> byName = new TreeMap<>();
        api.forEach(
                "/api/v1/pods",
                pod -> pod.path("spec")
                        .findValuesAsText("image")
                        .forEach(image -> byName.putIfAbsent(
                                image, pod.at("/metadata/namespace").asText())));
        Map<String, String> byDigest = new TreeMap<>();
        for (Map.Entry<String, String> used : byName.entrySet()) {
            images.find(used.getKey())
                    .ifPresent(image -> byDigest.put(image.digest().value(), used.getValue()));
        }
        Usage usage = new Usage(cluster, byDigest);
        if (!slice.get(KEY).map(Entry::value).equals(Optional.of(usage))
                && group.view().cannotChange(Instant.now()).isEmpty()) {
            group.commit(Commit.of(Actor.SYSTEM, slice.put(KEY, usage)));
        }
    }

    @Override
    public Needs needs() {
        Optional<String> cluster = group.slice(Cluster.SLICE, Cluster.class)
                .get(Cluster.KEY)
                .map(entry -> entry.value().id());
        Map<Digest, String> users = new HashMap<>();
        slice.get(KEY)
                .map(Entry::value)
                .filter(usage -> cluster.equals(Optional.of(usage.cluster())))
                .ifPresent(usage -> usage.namespaces()
                        .forEach((digest, namespace) ->
                                users.put(new Digest(digest), "pods in the namespace " + namespace)));
        return new Needs(users, List.of());
    }
}
