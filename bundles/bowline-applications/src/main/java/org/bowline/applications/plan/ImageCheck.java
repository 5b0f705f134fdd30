package org.bowline.applications.plan;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.bowline.api.RefusedException;
import org.bowline.api.content.Catalog;
import org.bowline.api.content.CatalogItem;
import org.bowline.api.content.Digest;
import org.bowline.api.content.HostContentStatus;
import org.bowline.api.content.Image;
import org.bowline.api.content.Images;
import org.bowline.api.identity.HostId;
import org.bowline.api.peers.HostResources;
import org.bowline.api.peers.Presence;
import org.bowline.applications.chart.ChartPackage;
import org.bowline.applications.model.ApplicationRefusals;
import org.bowline.base.application.ApplicationManifest;
import org.bowline.base.application.Manifests;
import org.bowline.base.json.Json;
import org.bowline.driver.kubernetes.api.KubernetesAccess.Node;
import org.bowline.spi.shell.CommandOutput;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** Checks that a chart's images are in the content, and that the nodes have space for them. Blocks on disk I/O. */
@Component(service = ImageCheck.class)
public final class ImageCheck {
    /** Containerd keeps each layer as pulled and also unpacked, and gzip roughly halves a layer. */
    private static final int EXPANSION = 3;

    /** The kubelet evicts pods when less than this is free. */
    private static final long RESERVE = 1L << 30;

    private final Images images;
    private final Catalog catalog;
    private final Presence presence;

    @Activate
    public ImageCheck(@Reference Images images, @Reference Catalog catalog, @Reference Presence presence) {
        this.images = images;
        this.catalog = catalog;
        this.presence = presence;
    }

    /** Returns the digest for each reference that has none: the package's own image, or else the one with that tag. */
    Map<String, Digest> resolve(ChartPackage source, List<String> references) throws IOException {
        Map<String, Digest> digests = new TreeMap<>();
        for (String reference :
                references.stream().filter(one -> !one.contains("@")).toList()) {
            String name = Manifests.normalize(reference);
            Optional<Digest> own = source.packedImage(reference)
                    .or(() -> source.item().images().stream()
                            .filter(image ->
                                    image.names().stream().map(Image::canonical).anyMatch(name::equals))
                            .map(Image::digest)
                            .findFirst());
            (own.isPresent() ? own : images.find(reference).map(Image::digest))
                    .ifPresent(digest -> digests.put(reference, digest));
        }
        return digests;
    }

    /** Returns the images that the package's signature does not cover, each as {@code NAME@DIGEST}. */
    List<String> unsigned(ChartPackage source, List<String> references) throws IOException {
        if (source.manifest().isEmpty()) {
            return List.of(); // the consent to a bare chart includes all its images
        }
        List<Digest> packed = source.manifest().stream()
                .flatMap(manifest -> manifest.images().stream())
                .map(ApplicationManifest.PackedImage::digest)
                .toList();
        List<String> unsigned = new ArrayList<>();
        for (String reference : references) {
            // Whatever a tag refers to today, a later upload can override it.
            images.find(reference)
                    .filter(image -> !reference.contains("@") || !packed.contains(image.digest()))
                    .ifPresent(image -> unsigned.add(reference.split("@")[0] + "@" + image.digest()));
        }
        return unsigned;
    }

    /** @param occupied the names of the hosts that run the application's pods */
    void check(PlanBuilder plan, List<String> references, List<Node> nodes, Set<String> occupied) throws IOException {
        Set<Image> added = new HashSet<>();
        List<String> missing = new ArrayList<>();
        for (String reference : references) {
            Optional<Image> image = images.find(reference);
            if (image.isEmpty()) {
                missing.add(reference);
            } else if (image.get().platforms().stream().noneMatch(one -> one.startsWith(Image.hostPlatform()))) {
                missing.add(reference + " for " + Image.hostPlatform());
            }
            image.ifPresent(added::add);
        }
        if (!missing.isEmpty()) {
            plan.refuse(
                    ApplicationRefusals.IMAGES_MISSING, "The content does not include " + String.join(", ", missing));
        }
        List<Node> eligible = nodes.stream()
                .filter(node -> node.runsWorkloads() && !node.lost())
                .toList();
        checkSynced(plan, archives(added), eligible);
        Set<Image> current = new HashSet<>();
        for (String reference : plan.from().rendered().images()) {
            images.find(reference).ifPresent(current::add);
        }
        added.removeAll(current);
        checkSpace(plan, newBytes(added, current), freeBytesByHost(eligible), occupied);
    }

    private Map<String, Long> freeBytesByHost(List<Node> nodes) {
        Map<String, Long> free = new TreeMap<>();
        for (Node node : nodes) {
            Optional.ofNullable(presence.reports().get(node.host()))
                    .flatMap(report -> report.text(HostResources.KEY))
                    .flatMap(json -> Json.parse(json, HostResources.class))
                    .ifPresent(resources -> free.put(node.hostName(), resources.diskFreeBytes()));
        }
        return free;
    }

    private Set<CatalogItem> archives(Set<Image> wanted) {
        return wanted.stream()
                .flatMap(image -> images.archives().stream()
                        .filter(item -> item.images().contains(image))
                        .limit(1))
                .collect(Collectors.toSet());
    }

    private void checkSynced(PlanBuilder plan, Set<CatalogItem> archives, List<Node> nodes) {
        Map<HostId, Map<Digest, HostContentStatus>> status = catalog.statusByHost();
        for (Node node : nodes) {
            for (CatalogItem item : archives) {
                HostContentStatus one =
                        status.getOrDefault(node.host(), Map.of()).get(item.digest());
                if (one != null && one.state() == HostContentStatus.State.NOT_SYNCED) {
                    plan.warn("%s does not have %s, so pods cannot start there: %s"
                            .formatted(node.hostName(), item.name(), one.reason()));
                }
            }
        }
    }

    /** Estimates the size of the layers that the nodes do not have yet. */
    private long newBytes(Set<Image> added, Set<Image> current) throws IOException {
        long total = added.stream().mapToLong(Image::size).sum();
        Map<Digest, Images.Blob> blobs = new HashMap<>();
        try {
            for (CatalogItem archive : archives(added)) {
                blobs.putAll(images.blobs(archive));
            }
            for (CatalogItem archive : archives(current)) {
                blobs.keySet().removeAll(images.blobs(archive).keySet());
            }
        } catch (RefusedException e) {
            return total; // an archive is still syncing to this host, so shared layers are unknown
        }
        return blobs.isEmpty()
                ? total
                : Math.min(
                        total,
                        blobs.values().stream().mapToLong(Images.Blob::size).sum());
    }

    /** Refuses only if the application cannot avoid the node, so that one small node does not block everything. */
    static void checkSpace(PlanBuilder plan, long newBytes, Map<String, Long> freeByHost, Set<String> occupied) {
        long needed = EXPANSION * newBytes + RESERVE;
        boolean noneFits = freeByHost.values().stream().allMatch(free -> free < needed);
        freeByHost.forEach((host, free) -> {
            if (newBytes > 0 && free < needed) {
                String detail = "%s has %s free, but needs about %s for the new images and %s for Kubernetes"
                        .formatted(
                                host,
                                CommandOutput.size(free),
                                CommandOutput.size(EXPANSION * newBytes),
                                CommandOutput.size(RESERVE));
                if (noneFits || occupied.contains(host)) {
                    plan.refuse(ApplicationRefusals.DISK_FULL, detail);
                } else {
                    plan.warn(detail);
                }
            }
        });
    }
}
