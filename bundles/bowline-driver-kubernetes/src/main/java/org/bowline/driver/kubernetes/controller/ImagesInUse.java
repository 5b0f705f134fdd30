package org.bowline.driver.kubernetes.controller;

import io.fabric8.kubernetes.api.model.Pod;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import org.bowline.api.Actor;
import org.bowline.api.RefusedException;
import org.bowline.api.cluster.Cluster;
import org.bowline.api.content.CatalogItem;
import org.bowline.api.content.ContentUser;
import org.bowline.api.content.Digest;
import org.bowline.api.content.Image;
import org.bowline.api.content.Images;
import org.bowline.api.group.Commit;
import org.bowline.api.group.Entry;
import org.bowline.api.group.Group;
import org.bowline.api.group.Slice;
import org.bowline.kubernetes.client.api.ClusterState;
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
    private final Slice<Cluster> clusters;

    // Resolving a name can read from disk, so it is repeated only when the names or the archives change. Guarded by
    // this.
    private Map<String, String> byName = Map.of();
    private List<CatalogItem> archives = List.of();
    private Map<String, String> byDigest = Map.of();

    /** @param namespaces a namespace that uses each image, by digest */
    private record Usage(String cluster, Map<String, String> namespaces) {}

    @Activate
    public ImagesInUse(@Reference Group group, @Reference Images images) {
        this.group = group;
        this.images = images;
        slice = group.slice("kubernetes-images", Usage.class);
        clusters = group.slice(Cluster.SLICE, Cluster.class);
    }

    /** Returns the images in one archive, whatever the others contain under the same names. */
    public List<Image> imagesIn(Digest archive) {
        return images.archives().stream()
                .filter(item -> item.digest().equals(archive))
                .flatMap(item -> item.images().stream())
                .toList();
    }

    /** Commits the images of all pods if they have changed. */
    synchronized void update(String cluster, ClusterState state) throws IOException {
        Map<String, String> currentNames = namespacesByImage(state);
        List<CatalogItem> currentArchives = images.archives();
        if (!currentNames.equals(byName) || !currentArchives.equals(archives)) {
            byDigest = resolve(currentNames);
            byName = currentNames;
            archives = currentArchives;
        }
        Usage usage = new Usage(cluster, byDigest);
        if (!slice.get(KEY).map(Entry::value).equals(Optional.of(usage))) {
            RefusedException.throwIf(group.view().cannotChange(Instant.now()));
            group.commit(Commit.of(Actor.SYSTEM, slice.put(KEY, usage)));
        }
    }

    /** Returns the first namespace in alphabetical order that uses each image name. */
    private static Map<String, String> namespacesByImage(ClusterState state) {
        Map<String, String> namespaces = new TreeMap<>();
        for (Pod pod : state.pods().all()) {
            List<String> names = new ArrayList<>();
            pod.getSpec().getInitContainers().forEach(container -> names.add(container.getImage()));
            pod.getSpec().getContainers().forEach(container -> names.add(container.getImage()));
            pod.getSpec().getEphemeralContainers().forEach(container -> names.add(container.getImage()));
            for (String name : names) {
                namespaces.merge(name, pod.getMetadata().getNamespace(), BinaryOperator.minBy(String::compareTo));
            }
        }
        return namespaces;
    }

    private Map<String, String> resolve(Map<String, String> names) throws IOException {
        Map<String, String> digests = new TreeMap<>();
        for (Map.Entry<String, String> used : names.entrySet()) {
            images.find(used.getKey())
                    .ifPresent(image -> digests.put(image.digest().value(), used.getValue()));
        }
        return digests;
    }

    @Override
    public Needs needs() {
        Optional<String> cluster =
                clusters.get(Cluster.KEY).map(entry -> entry.value().id());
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
