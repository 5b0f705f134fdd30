package org.bowline.api.update;

import java.util.List;
import java.util.Optional;
import org.bowline.api.Reason;
import org.bowline.api.content.Digest;

/**
 * A release in the group's catalog, with the result of verifying it on this host.
 *
 * @param digest the digest of the content item
 * @param name the name of the release line
 * @param version the version of this release
 * @param sequence a number that increases with each release in the line
 * @param wayBack whether a rollback is possible; false if the previous version cannot read the data that this one
 *     writes
 * @param signedBy the trusted publisher whose signature is valid; empty if there is none
 * @param keys the ids of the keys that the release claims to be signed with
 * @param parts the features in the release
 * @param refused why this host would refuse to install the release; empty if the release is acceptable
 */
public record ReleaseView(
        Digest digest,
        String name,
        String version,
        long sequence,
        boolean wayBack,
        Optional<String> signedBy,
        List<String> keys,
        List<Part> parts,
        Optional<Reason> refused) {
    public ReleaseView {
        keys = List.copyOf(keys);
        parts = List.copyOf(parts);
    }

    /**
     * One feature of a release.
     *
     * @param feature the feature name
     * @param version the new version; empty if the feature is removed
     * @param replaces the name of a different feature that this one replaces, if any
     * @param now the version that is currently installed on this host; empty if there is none
     * @param grade how much of the agent restarts during the installation
     */
    public record Part(
            String feature, String version, Optional<String> replaces, Optional<String> now, UpdateImpact grade) {
        /** Describes the change of version, such as {@code 0.1.0 -> 0.1.1}. */
        public String describeChange() {
            String from = now.map(installed -> installed + " -> ").orElse("");
            String replaced = replaces.map(other -> " replacing " + other).orElse("");
            return from + (version.isEmpty() ? "removed" : version) + replaced;
        }
    }
}
