package org.bowline.applications.model;

import java.time.Instant;
import org.bowline.api.content.Digest;
import org.bowline.base.trust.Verification;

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
 * @param addedBy who uploaded that content item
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
        String addedBy,
        Verification signature) {}
