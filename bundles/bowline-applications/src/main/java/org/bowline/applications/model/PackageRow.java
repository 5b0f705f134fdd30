package org.bowline.applications.model;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.Instant;
import java.util.List;
import org.bowline.api.content.Digest;

/**
 * An installable chart in the group's content.
 *
 * @param id the digest of the package's OCI manifest
 * @param name the chart's name
 * @param version the chart's version
 * @param appVersion the version of the software in the chart; may be empty
 * @param file the name of the content item that contains the chart
 * @param item the digest of that content item
 * @param bytes the size of that content item
 * @param signature who signed the package
 */
public record PackageRow(
        Digest id,
        String name,
        String version,
        String appVersion,
        String description,
        String file,
        Digest item,
        long bytes,
        Instant addedAt,
        Signature signature) {

    /**
     * The result of checking a package against this host's publisher keys.
     *
     * @param signers the names of the trusted publishers that signed the package
     * @param text a sentence such as "Signed by acme" or "Not signed"
     */
    public record Signature(Status status, List<String> signers, String text) {
        /** Whether a trusted publisher signed the package. */
        public enum Status {
            @JsonProperty("trusted")
            TRUSTED,
            @JsonProperty("unsigned")
            UNSIGNED,
            /** The package is signed, but only with keys that this host does not trust. */
            @JsonProperty("untrusted")
            UNTRUSTED,
            /** The package was changed after it was signed, and cannot be installed. */
            @JsonProperty("invalid")
            INVALID
        }
    }
}
