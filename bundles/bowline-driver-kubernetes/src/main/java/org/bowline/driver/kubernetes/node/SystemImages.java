package org.bowline.driver.kubernetes.node;

import java.util.List;
import org.bowline.api.content.Image;
import org.bowline.base.kubernetes.KubernetesManifest;
import org.bowline.driver.kubernetes.model.NotReadyException;

/**
 * The images of a bundle as {@code repository@digest}. A tag would select whichever image was uploaded last.
 *
 * @param ingress empty if the bundle has no Traefik
 */
public record SystemImages(String pause, String dns, String ingress) {
    /** @param images the images in the bundle itself */
    static SystemImages of(KubernetesManifest manifest, List<Image> images) throws NotReadyException {
        String ingress = manifest.ingressImage().isEmpty() ? "" : pin(manifest.ingressImage(), images);
        return new SystemImages(pin(manifest.pauseImage(), images), pin(manifest.dnsImage(), images), ingress);
    }

    private static String pin(String name, List<Image> images) throws NotReadyException {
        return images.stream()
                .filter(image -> image.names().contains(name))
                .map(image -> Image.repository(name) + "@" + image.digest().value())
                .findFirst()
                .orElseThrow(() -> new NotReadyException("The catalog does not list the bundle's image " + name));
    }
}
