package org.bowline.update.release;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.bowline.api.Reason;
import org.bowline.api.RefusedException;
import org.bowline.api.content.Digest;
import org.bowline.base.release.ReleaseManifest;
import org.bowline.update.release.Publishers.Publisher;

/**
 * What this host makes of a release file, with the publisher keys it had then.
 *
 * @param manifest what it says it is; believe it only if nothing is refused
 * @param keys ids of the keys that it claims to be signed with
 * @param signers those of this host's publishers who signed it
 * @param refused why this host would not install it, whatever the group orders
 * @param bundles its OSGi bundles, by path; none if it is refused
 */
public record VerifiedRelease(
        Digest digest,
        Optional<ReleaseManifest> manifest,
        List<String> keys,
        List<Publisher> signers,
        Optional<Reason> refused,
        Map<String, BundleIdentity> bundles) {
    public VerifiedRelease {
        keys = List.copyOf(keys);
        signers = List.copyOf(signers);
        bundles = Map.copyOf(bundles);
    }

    /** A release that is refused before its files were read. */
    public VerifiedRelease(Digest digest, Optional<ReleaseManifest> manifest, List<String> keys, Reason refused) {
        this(digest, manifest, keys, List.of(), Optional.of(refused), Map.of());
    }

    /** The OSGi bundles of one of its features; none if it is refused. */
    public List<BundleIdentity> bundlesOf(String feature) {
        return manifest.flatMap(known -> known.feature(feature)).stream()
                .flatMap(found -> found.bundles().stream())
                .flatMap(bundle -> Stream.ofNullable(bundles.get(bundle.path())))
                .toList();
    }

    /** The manifest of a release that is not refused. */
    public ReleaseManifest required() throws RefusedException {
        RefusedException.throwIf(refused);
        return manifest.orElseThrow();
    }
}
