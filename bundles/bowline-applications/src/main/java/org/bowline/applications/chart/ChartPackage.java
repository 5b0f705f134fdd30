package org.bowline.applications.chart;

import java.util.Optional;
import org.bowline.api.content.CatalogItem;
import org.bowline.api.content.Digest;
import org.bowline.base.application.ApplicationManifest;
import org.bowline.base.application.Manifests;
import org.bowline.base.release.Envelope;
import org.bowline.base.trust.TrustRule;
import org.bowline.base.trust.Verification;

/**
 * A chart in a content item.
 *
 * @param id the digest of the application's OCI manifest, or of the chart's if the item is not a Bowline package
 * @param chart the digest of the chart's OCI manifest
 * @param layer the digest of the chart archive
 * @param envelope the signed description of the package; empty if {@code bowline pack} did not create the item
 * @param manifest the envelope's payload, which is trustworthy only if the signature is
 */
public record ChartPackage(
        Digest id,
        CatalogItem item,
        Digest chart,
        Digest layer,
        String name,
        String version,
        String appVersion,
        String description,
        Optional<Envelope> envelope,
        Optional<ApplicationManifest> manifest) {

    public String title() {
        return name + " " + version;
    }

    /** Checks the signatures, and that they cover this chart. */
    public Verification verify(TrustRule rule) {
        if (envelope.isEmpty() || envelope.get().keys().isEmpty()) {
            return Verification.UNSIGNED;
        }
        if (!manifest.map(ApplicationManifest::chart).equals(Optional.of(chart))) {
            return Verification.invalid("The chart is not the one that was signed");
        }
        return rule.publishers().verify(envelope.get());
    }

    /** Returns the digest that the publisher recorded for an image. */
    public Optional<Digest> packedImage(String reference) {
        String normalized = Manifests.normalize(reference);
        return manifest.stream()
                .flatMap(packed -> packed.images().stream())
                .filter(image -> image.reference().equals(normalized))
                .map(ApplicationManifest.PackedImage::digest)
                .findFirst();
    }
}
