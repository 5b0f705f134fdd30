package org.bowline.content.image;

import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.stream.Stream;
import org.bowline.api.Refusal;
import org.bowline.api.RefusedException;
import org.bowline.api.content.Image;
import org.bowline.base.kubernetes.KubernetesManifest;

/** Checks an uploaded Kubernetes bundle, so that a damaged one is refused before a cluster depends on it. */
public final class KubernetesBundleVerifier {
    private KubernetesBundleVerifier() {}

    /**
     * Verifies the hashes of all programs and images. Blocks on disk I/O.
     *
     * @return the bundle's images
     * @throws RefusedException {@code KUBERNETES_BUNDLE_INVALID}
     */
    public static List<Image> verify(String name, long size, ImageArchive.Source source) throws IOException {
        KubernetesManifest manifest;
        try (InputStream in = new LimitedInput(source.open(0), size)) {
            manifest = KubernetesManifest.verify(in, problem -> invalid(name + " " + problem));
        }
        List<Image> images;
        try {
            images = ImageArchive.verify(name, size, source, reason -> {}); // a bundle has no charts
        } catch (RefusedException e) {
            throw e.refusal() == Refusal.IMAGE_INVALID ? invalid(e.detail()) : e;
        }
        String platform = "linux/" + manifest.architecture();
        List<String> named = Stream.of(manifest.pauseImage(), manifest.dnsImage(), manifest.ingressImage())
                .filter(image -> !image.isEmpty())
                .toList();
        for (String required : named) {
            if (images.stream()
                    .filter(image -> image.names().contains(required))
                    .flatMap(image -> image.platforms().stream())
                    .noneMatch(found -> found.startsWith(platform))) { // a variant may follow
                throw invalid(name + " does not contain the image " + required + " for " + platform);
            }
        }
        return images;
    }

    private static RefusedException invalid(String detail) {
        return new RefusedException(Refusal.KUBERNETES_BUNDLE_INVALID, detail);
    }
}
