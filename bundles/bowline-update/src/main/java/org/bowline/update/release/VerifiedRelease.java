package org.bowline.update.release;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.bowline.api.Reason;
import org.bowline.api.RefusedException;
import org.bowline.api.content.Digest;
import org.bowline.base.release.ReleaseManifest;
import org.bowline.base.trust.Publishers.Publisher;

/**
 * The result of verifying a release file against this host's publisher keys.
 *
 * @param manifest the release's manifest; trustworthy only if the release is not refused
 * @param keys the IDs of the keys that the release claims to be signed with
 * @param signers the trusted publishers that signed the release
 * @param refused why this host would refuse to install the release
 * @param bundles the release's OSGi bundles, by path; empty if it is refused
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

    /** Creates the result for a release that was refused before its files were read. */
    public VerifiedRelease(Digest digest, Optional<ReleaseManifest> manifest, List<String> keys, Reason refused) {
        this(digest, manifest, keys, List.of(), Optional.of(refused), Map.of());
    }

    /** Returns the OSGi bundles of a feature, or an empty list if the release is refused. */
    public List<BundleIdentity> bundlesOf(String feature) {
        return manifest.flatMap(known -> known.feature(feature)).stream()
                .flatMap(found -> found.bundles().stream())
                .flatMap(bundle -> Stream.ofNullable(bundles.get(bundle.path())))
                .toList();
    }

    /** Returns the manifest, or throws if the release was refused. */
    public ReleaseManifest required() throws RefusedException {
        RefusedException.throwIf(refused);
        return manifest.orElseThrow();
    }
}
